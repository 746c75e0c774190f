import PageParts

/// A rank, on a medal if it is one of the first three.
func rankBadge(_ rank: Int) -> HTML {
    rank <= 3 ? "<span class=\"medal m\(rank)\">\(rank)</span>" : "\(Words.number(rank))"
}
