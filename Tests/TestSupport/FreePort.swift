internal import Foundation

/// An unused port of the loopback interface, reserved until this process ends.
///
/// Lower than the ports of outgoing connections, since the kernel could use such a port before the server does. The reservation is a
/// name in the abstract socket namespace. Other test processes and `Tests/Harness/ports.py` respect it, also while the
/// server is down.
package func freePort() throws -> Int {
    for _ in 0..<4096 {
        let port = Int.random(in: 10_240..<32_768)
        if reserve(port), isFree(port) { return port }
    }
    throw Failure("no port is free")
}

private func reserve(_ port: Int) -> Bool {
    let name = Array("\0laurel-port-\(port)".utf8)
    var address = sockaddr_un()
    address.sun_family = sa_family_t(AF_UNIX)
    withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: name) }
    return boundSocket(AF_UNIX, address, byteCount: MemoryLayout<sa_family_t>.size + name.count) != nil
}

private func isFree(_ port: Int) -> Bool {
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_port = in_port_t(port).bigEndian
    address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
    guard let probe = boundSocket(AF_INET, address, byteCount: MemoryLayout<sockaddr_in>.size) else { return false }
    close(probe)
    return true
}

private func boundSocket(_ family: Int32, _ address: some BitwiseCopyable, byteCount: Int) -> Int32? {
    let descriptor = socket(family, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
    let result = withUnsafeBytes(of: address) {
        bind(descriptor, $0.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t(byteCount))
    }
    if result == 0 { return descriptor }
    close(descriptor)
    return nil
}
