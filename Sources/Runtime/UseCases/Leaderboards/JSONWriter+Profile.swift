package import Formats
package import ShardModel

extension JSONWriter {
    /// Only those that are set.
    package mutating func members(of details: ProfileDetails) {
        if let country = details.fields.country { member("country", country) }
        if let avatar = details.fields.avatar { member("avatar", avatar) }
        if let tag = details.fields.tag { member("tag", tag) }
        if details.isAnonymous { member("anonymous", true) }
    }
}
