import PageParts
import Testing

@testable import Dashboard

@Suite struct VideoLinkTests {
    private func link(_ address: String) -> VideoLink? { VideoLink(metadata: Array(#"{"video":"\#(address)"}"#.utf8)) }

    @Test("A video is a link only over HTTPS, and only if its host is what it seems")
    func refused() {
        let addresses = [
            "", "javascript:alert(1)", "http://a.example", "//a.example", "https://", "https:///a.example",
            "https://a.example@b.example", #"https://a.example\\.b.example"#, #"https://a.\texample"#,
            "https://\u{430}.example", "https://%61.example", "https://a.example:81", "https://192.0.2.1",
            "https://intranet/",
        ]
        #expect(addresses.compactMap(link).isEmpty && VideoLink(metadata: []) == nil)
    }

    @Test("The link names its host, and its address stays text")
    func shown() {
        let html = link(#"https://Video.example?v=\"><b>@a"#)?.html.text ?? ""
        #expect(html.hasSuffix(">Video on video.example</a>") && !html.contains("<b>"))
    }
}
