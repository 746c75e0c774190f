import Admission

/// Seeded texts made of attacks, near misses and odd bytes. A recorded checksum depends on every detail here.
struct RandomTexts {
    private var state: UInt64

    private static let phrases = ##"""
        ../~..\~..;/~....//~/..~..\o/~/etc/passwd~c:\windows\~cmd.exe~.ssh/id_rsa~web-inf/web.xml~; drop table a
        ;exec xp_a~; select a from~;update a set~ union all select 1~ union/**/select null~' or '1'='1~'--~" and a like 'b
        1 or 1=1~)+and+2>1~7/**/or 1<2~'#~') or sleep(~ xp_cmdshell ~@@version~ benchmark (~ sleep(5~ into outfile ~/*!5
        <script>~</svg ~<img src=~<!--~<?php~<b>~<font color=~ onerror=~"onmouseover =~ javascript:a~ data:text/html
        ${jndi:~{{7*7}}~#{a.b()}~*{a[~<%= a %>~{% import a %}~${name}~$(id~`ls`~; cat /a~| sleep 5;~&& whoami
        %0d%0aSet-Cookie:~%0ahttp/~%0a[~%0a 2020-1~%c2%85warn ~%~%2~%25~%00~\n~\"~\\~\u~\u003c~\ud83c\udff4~\ud83c~\b~\
        '~"~ ~+~;~}~<~a~_~9~-~the lap wasn't clean, ~Привет ~最速~é~ค่~🏁
        """##.utf8.split { $0 == UInt8(ascii: "~") || $0 == 10 }.map { Array($0) }
    private static let scalars: [UInt32] = [
        0, 9, 10, 11, 12, 13, 0x1F, 0x7F, 0x85, 0x9F, 0xA0, 0xAD, 0x301, 0x64B, 0x200B, 0x200D, 0x2028, 0x2029, 0x202A,
        0x202E,
        0x3164, 0xFE0F, 0xFEFF, 0x1F3F4, 0xE0067, 0xE007F, 0xE0100,
    ]

    init(seed: UInt64) { state = seed }

    private mutating func number(below limit: Int) -> Int {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return Int(state >> 33) % limit
    }

    mutating func next() -> [UInt8] { (0..<number(below: 9)).flatMap { _ in piece() } }

    private mutating func piece() -> [UInt8] {
        let phrase = Self.phrases[number(below: Self.phrases.count)]
        let scalar = Array(Unicode.Scalar(Self.scalars[number(below: Self.scalars.count)])!.utf8)
        switch number(below: 40) {
        case 0: return (0...number(below: 4)).map { _ in UInt8(number(below: 256)) }
        case 1: return Array((Unicode.Scalar(UInt32(number(below: 0x11000))) ?? " ").utf8)
        case 2...6: return scalar
        case 7: return Array(repeatElement(scalar, count: number(below: 10)).joined())
        case 8: return (0..<(number(below: 20) == 0 ? 1020 : 124) + number(below: 8)).map { phrase[$0 % phrase.count] }
        case 9...11: return Array(phrase.prefix(number(below: phrase.count)))
        case 12...15: return phrase.map { 0x61...0x7A ~= $0 && number(below: 2) == 0 ? $0 - 0x20 : $0 }
        case 16...18: return phrase.flatMap { $0 == 0x20 ? scalar : [$0] }
        case 19, 20:
            let escape = ["%", "%25", "%2525", "\\u00"][number(below: 4)]
            return phrase.flatMap { number(below: 3) == 0 ? Array((escape + String($0, radix: 16)).utf8) : [$0] }
        default: return phrase
        }
    }

    /// A checksum of the whole verdicts on the next texts, and the rules that matched.
    mutating func checksum(ofVerdicts count: Int) -> (sum: UInt64, rules: Set<FilterRule>) {
        var (sum, rules) = (UInt64(0), Set<FilterRule>())
        func add(_ number: Int) { sum = (sum ^ UInt64(number) ^ sum >> 32) &* 0x100_0000_01B3 &+ 1 }
        for index in 0..<count {
            let enabled = FilterRule.allCases.filter { _ in index % 4 > 0 || number(below: 2) == 0 }
            let filter = RequestFilter(FilterPolicy(mode: .block, rules: FilterRuleSet(enabled)))
            let text = next()
            let json = Array(#"{"a":""#.utf8) + text + #""}"#.utf8.prefix(index % 3)
            for verdict in [filter.verdict(on: text), filter.verdict(on: json, as: .metadata)] {
                add(verdict.score)
                add(verdict.unlistedCount)
                for match in verdict.matches {
                    add(match.offset << 8 | Int(match.rule.rawValue))
                    rules.insert(match.rule)
                }
            }
        }
        return (sum, rules)
    }
}
