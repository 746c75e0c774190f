/// One argument of a command: any bytes.
typealias Argument = ArraySlice<UInt8>

/// The arguments of one command; the first is the command's name.
typealias Arguments = [Argument]

/// A slice of a command's arguments, such as its keys, without a copy.
typealias ArgumentList = ArraySlice<Argument>
