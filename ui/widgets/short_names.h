#pragma once
// Shortens long names by the dotted parts that all of them share, so that they are not cut where they differ.
//
//     const ShortNames names({"prod.eu-west-1.orders.created.v1", "prod.eu-west-1.payments.v1"});
//     names.of("prod.eu-west-1.payments.v1"); // "payments"
//     names.pattern();                        // "prod.eu-west-1.*.v1"

#include <QStringList>

class QFont;

namespace ui::widgets {

class ShortNames {
public:
    ShortNames() = default;
    /// Nothing is dropped if there is only one name, or if none is longer than kShortLengthMax.
    explicit ShortNames(const QStringList& all);
    /// For a list that mixes kinds of names. It shortens the largest family of long names with the same first part.
    /// Use it with elided(), which shows which names were shortened.
    static ShortNames ofMost(const QStringList& all);
    bool operator==(const ShortNames&) const = default;

    /// No name becomes empty, and no two of `all` become equal. A name that does not fit the pattern stays whole.
    [[nodiscard]] QString of(const QString& name) const;
    /// The same with an ellipsis for each dropped end, for places that do not show the pattern.
    [[nodiscard]] QString elided(const QString& name) const;
    /// It is empty if nothing is dropped.
    [[nodiscard]] QString pattern() const;

    static constexpr qsizetype kShortLengthMax = 24;

private:
    [[nodiscard]] bool fits(const QString& name) const;

    QString m_prefix; ///< It ends with a dot.
    QString m_suffix; ///< It begins with a dot.
};

/// Cuts `name` to `width` pixels so that what is left matches none of the other names of `all`, if that is possible. It
/// prefers to drop the first words that it shares with another name.
QString elidedApart(const QString& name, const QStringList& all, const QFont& font, int width);

} // namespace ui::widgets
