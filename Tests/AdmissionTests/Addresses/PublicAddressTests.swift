import Testing

@testable import Admission

@Suite struct PublicAddressTests {
    @Test(
        "Local, private and reserved addresses aren't public, in any notation",
        arguments: [
            "0.0.0.0", "10.0.0.1", "100.64.0.1", "127.0.0.1", "127.255.255.255", "169.254.169.254", "172.16.0.1",
            "172.31.255.255", "192.0.0.1", "192.168.1.1", "198.18.0.1", "224.0.0.1", "240.0.0.1", "255.255.255.255",
            "::", "::1", "::ffff:127.0.0.1", "::ffff:10.0.0.1", "::127.0.0.1", "64:ff9b::7f00:1", "64:ff9b::10.0.0.1",
            "64:ff9b:1::1", "2002:7f00:1::", "2002:a9fe:a9fe::1", "2001::1", "2001:db8::1", "fc00::1", "fd00:ec2::254",
            "fe80::1", "ff02::1", "3fff::1",
        ])
    func inner(text: String) throws { #expect(!(try #require(IPAddress(text))).isPublic) }

    @Test(
        "Others are public",
        arguments: [
            "1.1.1.1", "9.255.255.255", "11.0.0.0", "100.63.255.255", "100.128.0.0", "172.15.0.1", "172.32.0.1",
            "192.0.1.1", "198.20.0.1", "223.255.255.255", "2606:4700::1111", "2a00:1450::1", "64:ff9b::1.1.1.1",
            "2002:101:101::1",
        ])
    func outer(text: String) throws { #expect((try #require(IPAddress(text))).isPublic) }

    @Test(
        "An address of the web has a scheme, a host, and nothing that two programs read differently",
        arguments: [
            ("https://a.example/hook?x=1", "a.example 443 /hook?x=1"), ("http://A.example", "a.example 80 /"),
            ("https://[::1]:8443/", "::1 8443 /"), ("http://127.1/", "127.1 80 /"), ("https://a.example:0/", nil),
            ("https://a.example:65536/", nil), ("https://user@a.example/", nil), ("https://[::1/", nil),
            ("https://[::1]x/", nil), ("https://[a.example]/", nil), ("https://[::1]:/", nil),
            ("https://a.example\\@b/", nil), ("https://a.example/#x", nil),
            ("https://a.example?x", "a.example 443 /?x"), ("http://game_server:3000?a/b", "game_server 3000 /?a/b"),
            ("HTTPS://a.example/A", "a.example 443 /A"), ("http://a?@b/", "a 80 /?@b/"),
            ("ftp://a.example/", nil), ("https:///", nil), ("https://ä.example/", nil),
        ] as [(String, String?)])
    func web(text: String, parts: String?) {
        #expect(WebAddress(text).map { "\($0.host) \($0.port) \($0.path)" } == parts)
    }

    @Test(
        "What a URL can't contain is encoded, and escapes aren't encoded again",
        arguments: [
            ("https://a.example", "https://a.example"),
            ("HTTP://A_b:81?C|", "http://a_b:81/?C%7C"),
            ("https://[::1]/a|b%20c", "https://[::1]/a%7Cb%20c"),
            ("https://a.example/?a[]=1&t=b%2Fc+d", "https://a.example/?a%5B%5D=1&t=b%2Fc+d"),
            ("https://a.example/%zz%2", "https://a.example/%25zz%252"),
        ] as [(String, String)])
    func encoding(text: String, encoded: String) {
        #expect(WebAddress(text)?.encodedText == encoded)
    }
}
