#pragma once
// Recognizes a finished sentence by its template, so that it can be worded again in another language.

#include <QStringList>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

namespace models {

/// A template such as "node %1 cannot start: %2". It has %1 to %9 in any order, and %Ln counts as %1.
class SentencePattern {
public:
    /// Returns what the argument `index` (0 for %1) becomes, or nothing if `text` cannot be that argument.
    using ReadArgument = std::function<std::optional<QString>(qsizetype index, QStringView text)>;

    explicit SentencePattern(const QString& text);

    /// Returns the arguments by their number if `text` is this sentence. Users choose names, and a name that repeats
    /// the template's words can be split in very many ways, so each call of `read` takes one from `attemptsLeft`.
    [[nodiscard]] std::optional<QStringList> argumentsOf(QStringView text, int& attemptsLeft,
                                                         const ReadArgument& read) const;
    /// Whether the template's own words occur in `text`, in their order.
    [[nodiscard]] bool occursIn(QStringView text) const;
    /// The template's own words: before, between and after the arguments.
    [[nodiscard]] const QStringList& literals() const { return m_literals; }

private:
    bool readArguments(qsizetype position, QStringView text, int& attemptsLeft, const ReadArgument& read,
                       QStringList& arguments) const;

    QStringList m_literals;
    QList<qsizetype> m_indexes; ///< Of the argument that follows each literal but the last.
    qsizetype m_argumentCount = 0;
};

/// Fills all arguments in one pass, because a name may contain "%2".
QString filledTemplate(const QString& text, const QStringList& arguments);

/// Rewords sentences whose arguments are either names, which stay as they are, or sentences of the same table.
class SentenceTable {
public:
    /// Returns the template that replaces the one that was added with `source`.
    using Wording = QString (*)(const char* source);

    /// `nested` lists the arguments that are sentences, such as "23". It and `source` must outlive the table.
    void add(const QString& pattern, const char* source, std::string_view nested);
    /// A sentence that no template matches stays as it is, also inside another one.
    [[nodiscard]] QString reworded(QStringView text, Wording wording) const;

private:
    struct Entry {
        SentencePattern pattern;
        const char* source = nullptr;
        std::string_view nested;
    };
    QString reworded(QStringView text, Wording wording, int& attemptsLeft) const;

    std::vector<Entry> m_entries; ///< The most specific one comes first.
};

} // namespace models
