import Testing

@testable import SQLDatabases

struct PostgresURLTests {
    @Test func `A URL has the server, database and user`() throws {
        let configuration = try PostgresConfiguration(
            url: "postgresql://ann:p%40ss%2Fw%27%5C@db.example.com:6432/control?sslmode=verify-ca&sslrootcert=/ca.pem",
            defaults: PostgresDefaults())
        #expect(
            configuration.parameters == [
                "host": "db.example.com", "port": "6432", "user": "ann", "password": "p@ss/w'\\", "dbname": "control",
                "sslmode": "verify-ca", "sslrootcert": "/ca.pem", "application_name": "laurel",
            ])
        #expect(configuration.connectionText.contains(#"password='p@ss/w\'\\'"#))
    }

    @Test(arguments: [
        ("postgres://db.example.com/control", "verify-full"), ("postgres://10.0.0.1/control", "verify-full"),
        ("postgres://[2001:db8::1]:5432/control", "verify-full"), ("postgres://localhost/control", nil),
        ("postgres://127.0.0.1/control", nil), ("postgres://[::1]/control", nil), ("postgres:///control", nil),
        ("postgres:///control?host=/run/postgresql", nil), ("postgres:///control?host=db.example.com", "verify-full"),
        ("postgres://db.example.com/control?sslmode=disable", "disable"),
    ])
    func `Over a network the server must prove who it is, unless told otherwise`(_ url: String, _ mode: String?) throws
    {
        let parameters = try PostgresConfiguration(url: url, defaults: PostgresDefaults()).parameters
        #expect(parameters["sslmode"] == mode)
        #expect(
            parameters["sslrootcert"] == (mode == "verify-full" ? PostgresConfiguration.systemCertificates : nil))
    }

    @Test(arguments: [
        (PostgresDefaults(host: "db.example.com"), "verify-full"), (PostgresDefaults(host: "/run/postgresql"), nil),
        (PostgresDefaults(host: "@postgres"), nil), (PostgresDefaults(host: "localhost,db.example.com"), "verify-full"),
        (PostgresDefaults(hostAddress: "10.0.0.1"), "verify-full"), (PostgresDefaults(hostAddress: "127.0.0.1"), nil),
        (PostgresDefaults(host: "localhost", hostAddress: "10.0.0.1"), "verify-full"),
        // The setting is explicit, and libpq applies it.
        (PostgresDefaults(host: "db.example.com", tlsMode: "disable"), nil),
    ])
    func `A host that only libpq's variables or its service file name must prove who it is, too`(
        _ defaults: PostgresDefaults, _ mode: String?
    ) throws {
        let configuration = try PostgresConfiguration(url: "postgres:///control", defaults: defaults)
        #expect(configuration.parameters["sslmode"] == mode)
        #expect("\(configuration)" == "control on \(defaults.host ?? defaults.hostAddress!)")
    }

    @Test func `The authorities are those that are named, the user's own, or the machine's`() throws {
        func authorities(_ url: String, _ defaults: PostgresDefaults) throws -> String? {
            try PostgresConfiguration(url: url, defaults: defaults).parameters["sslrootcert"]
        }
        let own = PostgresDefaults(rootCertificates: "/home/ann/.postgresql/root.crt")
        let remote = "postgres://db.example.com/control"
        #expect(try authorities(remote, own) == own.rootCertificates)
        #expect(try authorities(remote + "?sslrootcert=/ca.pem", own) == "/ca.pem")
        #expect(try authorities(remote, PostgresDefaults()) == PostgresConfiguration.systemCertificates)
        #expect(
            try authorities(remote, PostgresDefaults(tlsMode: "verify-ca")) == PostgresConfiguration.systemCertificates)
        #expect(try authorities(remote, PostgresDefaults(tlsMode: "require")) == nil)
    }

    @Test func `Several servers become libpq's lists of hosts and ports`() throws {
        let url = "postgres://u@localhost:1,b,[::1]:3/d?target_session_attrs=read-write"
        let text = try PostgresConfiguration(url: url, defaults: PostgresDefaults()).connectionText
        for part in ["host='localhost,b,::1'", "port='1,,3'", "attrs='read-write'", "sslmode='verify-full'"] {
            #expect(text.contains(part))
        }
    }

    @Test(arguments: [
        "", "control", "mysql://h/d", "postgres://h", "postgres://h/", "postgres://h/a/b", "postgres://h:0/d",
        "postgres://u:p@h/d?sslmode=maybe", "postgres://u:secret@h/d?options=-c", "postgres://u:secret%zz@h/d",
        "postgres://h/d?service=other", "postgres://u:se?cret@h/d",
        "postgres://h/d?password=a&secret=b", "host=h dbname=d",
        "postgres://u:a/b?secret=c@h/d",
        "postgres://h:99999/d", "postgres://a:1,b:x/d", "postgres://a,/d", "postgres://h/d?port=0",
        "postgres://a,b/d?target_session_attrs=standby",
    ])
    func `An invalid URL is refused with an error that doesn't repeat it`(_ url: String) {
        #expect { try PostgresConfiguration(url: url) } throws: { error in
            error is PostgresURLError && !"\(error)".contains("secret") && !"\(error)".contains("cret@")
        }
    }

    @Test func `Several servers without ports leave the port to libpq`() throws {
        #expect(try PostgresConfiguration(url: "postgres://a,b/d").parameters["port"] == nil)
    }

    @Test func `An unknown option is named`() {
        #expect(throws: PostgresURLError("has the unknown option 'schema'")) {
            try PostgresConfiguration(url: "postgres://u:p@h/d?ssl=true&sslmode=require&pgbouncer=true&schema=game")
        }
    }

    @Test(arguments: [
        ("postgresql://u@h/d?sslmode=require&channel_binding=require", "channel_binding='require'"),
        ("postgres://u@h/d?sslmode=require&supa=base-pooler.x&pgbouncer=true&schema=public", "sslmode='require'"),
        ("postgres://h/d?connect_timeout=15", "connect_timeout='15'"), ("postgres://h/d", "connect_timeout='3'"),
        ("postgres://h/d?sslrootcert=system&sslmode=require", "sslmode='require'"),
        ("postgres://h/d?sslrootcert=system", "sslrootcert='\(PostgresConfiguration.systemCertificates)'"),
        ("postgres://localhost/d?hostaddr=10.0.0.1", "sslmode='verify-full'"),
    ])
    func `The options of libpq reach it`(_ url: String, _ part: String) throws {
        #expect(try PostgresConfiguration(url: url, defaults: PostgresDefaults()).connectionText.contains(part))
    }

    @Test(arguments: [
        ("postgres://u:p@ss@h/d", "password", "p@ss"), ("postgres://u:p#ss@h/d", "password", "p#ss"),
        ("postgres://[fe80::1%eth0]:1/d", "host", "fe80::1%eth0"),
        ("postgres://[fe80::1%2512]/d", "host", "fe80::1%12"),
        ("postgres://h/d?&sslcert=/a=b&&", "sslcert", "/a=b"),
        ("postgres://h/d?application_name", "application_name", ""),
        ("postgres://u@:7/d", "port", "7"),
    ])
    func `Characters that can mean only one thing need no escape`(_ url: String, _ name: String, _ value: String) throws
    {
        #expect(try PostgresConfiguration(url: url, defaults: PostgresDefaults()).parameters[name] == value)
    }

    @Test func `A printed configuration never contains its password`() throws {
        let configuration = try PostgresConfiguration(url: "postgres://ann:secret@db.example.com/control")
        var dumped = ""
        dump(configuration, to: &dumped)
        for text in ["\(configuration)", String(reflecting: configuration), dumped, "\([configuration])"] {
            #expect(!text.contains("secret"), "\(text)")
        }
        #expect("\(configuration)" == "control on db.example.com")
        #expect(configuration.withoutPassword("no secret\nhere") == "no … here")
    }
}
