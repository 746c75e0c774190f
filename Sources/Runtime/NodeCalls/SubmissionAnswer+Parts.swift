import Leaderboards

extension [SubmissionAnswer] {
    /// Sets the answers to a part of a batch. If the part has failed, each of its submissions gets the error.
    package mutating func fill(_ indices: [Int], with result: Result<[SubmissionAnswer], ServiceError>) {
        switch result {
        case .success(let answers): for (index, answer) in zip(indices, answers) { self[index] = answer }
        case .failure(let error): for index in indices { self[index] = SubmissionAnswer(.failure(error), at: .start) }
        }
    }
}
