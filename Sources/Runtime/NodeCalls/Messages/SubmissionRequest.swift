package import ShardModel

/// Scores for one or several shards:
///
///   run     project
///   u8      1 and the upload's name as a run, or 0
///   the batch (SubmissionBatch+Codec)
package struct SubmissionRequest: PeerMessage {
    package var project: String
    package var upload: String?
    package var batch: SubmissionBatch

    package init(project: String, upload: String?, batch: SubmissionBatch) {
        self.project = project
        self.upload = upload
        self.batch = batch
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        writer.writeOptional(upload)
        batch.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        project = try reader.readString()
        upload = try reader.readOptionalString()
        batch = try reader.readValue()
    }
}
