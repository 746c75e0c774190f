/// The commands that change one master, in the order in which it runs them.
protocol WriteStream {
    /// How far the stream has been read. It never decreases.
    var offset: Int { get }
    /// The database of the last command that was returned.
    var database: Bytes { get }

    /// Blocks until there is a command. Nil if only the offset or the database has changed.
    mutating func next() throws -> Words?
}
