import ShardModel

// Operation 11, reports a project's requests to a gateway since its last report.
struct ReportOperation: LoggedOperation, Hashable, FieldCoded {
    var tag: OperationTag { .reportUsage }
    var report: ReportedUsage

    init(_ report: ReportedUsage) { self.report = report }

    static let layout = Layout(Self.init, .value(\.report))
}
