import Leaderboards
import PageParts
import ShardModel

/// Text and links about reviews that several pages share.
extension RequestScoped {
    /// As the start of a sentence.
    var openReviewCount: String {
        state.hasMoreReviews ? "More than \(openReviews.count)" : Words.first(openReviews.count)
    }

    /// Why no score is checked, and how to change that.
    var whyUnchecked: HTML {
        "Scores aren’t being checked for cheating. \(mayChange ? "You" : "A developer") can <a href=\"\(reviewRulesAddress)\">set a rule</a>."
    }

    var reviewRulesAddress: String { "\(home)/review/rules" }

    func reviewRulesAddress(of id: String) -> String { "\(reviewRulesAddress)/\(Form.encoded(id))" }

    func list(_ rules: [ReviewRule], on definition: LeaderboardDefinition) -> HTML {
        if rules.isEmpty { return "<p class=\"soft\">No review rules.</p>" }
        let sentences: [HTML] = rules.map { "<p>\($0.sentence(on: definition))</p>" }
        return "\(sentences)"
    }
}
