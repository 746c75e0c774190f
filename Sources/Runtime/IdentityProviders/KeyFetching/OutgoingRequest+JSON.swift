import AsyncIO

extension OutgoingRequest {
    /// A request to an identity provider. Nothing retries it, so it gets a new connection.
    init(json url: String, policy: AddressPolicy, timeout: Duration, byteCountMax: Int) {
        self.init("GET", url, policy: policy, timeout: timeout)
        connectTimeout = timeout
        responseByteCountMax = byteCountMax
        headers = [("Accept", "application/json"), ("User-Agent", "laurel"), ("Connection", "close")]
    }
}
