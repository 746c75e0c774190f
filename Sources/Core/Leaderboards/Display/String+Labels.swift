extension String {
    /// Whether it can name a studio, project, key or page: it has a visible character, and none that is unprintable.
    package var isLabel: Bool {
        !unicodeScalars.contains(where: \.isUnprintable)
            && !unicodeScalars.allSatisfy { $0.properties.isWhitespace || $0.properties.isDefaultIgnorableCodePoint }
    }
}

extension Unicode.Scalar {
    /// A control or format character, except those that emoji and scripts such as Persian are spelled with.
    package var isUnprintable: Bool {
        switch value {
        case 0x180E, 0x200C, 0x200D, 0xE0061...0xE007A, 0xE007F: false
        default: [.control, .format].contains(properties.generalCategory)
        }
    }
}
