import Glibc

/// The colours of a page whose ground a studio has chosen. Whatever the choice, text on it can be read (WCAG 2.2 AA).
struct Palette {
    /// Red, green and blue, 0 to 1.
    struct Colour: Hashable {
        var parts: [Double]

        /// `#0f3d2e`. Precondition: it has this form.
        init(_ text: String) {
            let number = UInt32(text.dropFirst(), radix: 16) ?? 0
            parts = [16, 8, 0].map { Double(number >> $0 & 255) / 255 }
        }

        private init(parts: [Double]) { self.parts = parts }

        static let white = Colour("#ffffff")
        static let black = Colour("#000000")

        func mixed(with other: Colour, _ share: Double) -> Colour {
            Colour(parts: zip(parts, other.parts).map { $0 * (1 - share) + $1 * share })
        }

        /// As browsers see it, in 256 steps.
        var text: String {
            let number = parts.map { Int(($0 * 255).rounded()) }.reduce(0) { $0 * 256 + $1 }
            return "#" + "00000\(String(number, radix: 16))".suffix(6)
        }

        private var luminance: Double {
            let linear = Colour(text).parts.map { $0 <= 0.04045 ? $0 / 12.92 : pow(($0 + 0.055) / 1.055, 2.4) }
            return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2]
        }

        /// Black or white, whichever can be read better on it.
        var ink: Colour { contrast(with: .white) >= contrast(with: .black) ? .white : .black }

        func contrast(with other: Colour) -> Double {
            let (low, high) = (min(luminance, other.luminance), max(luminance, other.luminance))
            return (high + 0.05) / (low + 0.05)
        }
    }

    let field: Colour
    /// Text: black or white, whichever can be read better.
    let ink: Colour
    let soft: Colour
    let hill: Colour
    let accent: Colour

    init(field: Colour, accent: Colour) {
        self.field = field
        let ink = field.ink
        let other = ink == .white ? Colour.black : .white
        // Away from the text, so that it can be read there as well.
        let hill = field.mixed(with: other, 0.2)
        func readable(_ colour: Colour) -> Colour {
            var share = 0.0
            while share < 1 {
                let candidate = colour.mixed(with: ink, share)
                if min(candidate.contrast(with: field), candidate.contrast(with: hill)) >= 4.5 { return candidate }
                share += 0.05
            }
            return ink
        }
        (self.ink, self.hill) = (ink, hill)
        soft = readable(ink.mixed(with: field, 0.3))
        self.accent = readable(accent)
    }

    /// The tokens that laurel.css has for the ground, in these colours.
    var styleSheet: String {
        """
        .stage, .overlay { --field: \(field.text); --page: \(field.text); --paper: \(field.text); --hill: \(hill.text); \
        --on-field: \(ink.text); --on-field-soft: \(soft.text); --ink: \(ink.text); --soft: \(soft.text); \
        --line: \(soft.text); --edge: \(soft.text); --field-edge: \(soft.text); --shoot: \(accent.text); \
        --leaf: \(accent.text); --leaf-deep: \(accent.text); --leaf-tint: \(hill.text); --solid: \(accent.text); \
        --solid-deep: \(accent.text); --on-solid: \(accent.ink.text); --ground: \(field.text)f2; }
        """
    }
}
