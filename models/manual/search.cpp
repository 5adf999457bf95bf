#include "models/manual/search.h"

#include <array>

namespace models::manual {

using namespace Qt::StringLiterals;

namespace {

/// How well a section matches, from the best to the worst.
enum class Match { WholeHeading, InGuideHeading, InHeading, Phrase, Scattered, None };

/// "lag" is found in "How lag is counted", but not in "flag".
qsizetype wordStart(const QString& text, const QString& word) {
    qsizetype at = text.indexOf(word, 0, Qt::CaseInsensitive);
    while (at > 0 && text[at - 1].isLetterOrNumber() && word.front().isLetterOrNumber())
        at = text.indexOf(word, at + 1, Qt::CaseInsensitive);
    return at;
}

Match matchOf(const Page& page, const Section& section, const QStringList& words, Scope scope) {
    const auto isInHeading = [&section](const QString& word) { return wordStart(section.heading, word) >= 0; };
    const auto isAnywhere = [&](const QString& word) {
        return isInHeading(word) || wordStart(section.text, word) >= 0;
    };
    const QString phrase = words.join(u' ');
    if (section.heading.compare(phrase, Qt::CaseInsensitive) == 0)
        return Match::WholeHeading;
    if (std::ranges::all_of(words, isInHeading))
        return page.isLong ? Match::InHeading : Match::InGuideHeading;
    if (scope == Scope::Headings || !std::ranges::all_of(words, isAnywhere))
        return Match::None;
    return wordStart(section.text, phrase) >= 0 ? Match::Phrase : Match::Scattered;
}

QString excerptOf(const QString& text, const QStringList& words) {
    constexpr qsizetype kBefore = 24;
    constexpr qsizetype kLength = 80;
    qsizetype at = wordStart(text, words.join(u' '));
    for (const QString& word : words)
        if (at < 0)
            at = wordStart(text, word);
    const qsizetype from = at > kBefore ? text.lastIndexOf(u' ', at - kBefore) + 1 : 0;
    const qsizetype to = text.indexOf(u' ', from + kLength);
    const bool reachesEnd = to < 0 || to + 1 == text.size();
    return (from > 0 ? u"…"_s : QString()) + text.mid(from, reachesEnd ? -1 : to - from).simplified() +
           (reachesEnd ? QString() : u"…"_s);
}

} // namespace

QList<Hit> search(const Manual& manual, const QString& words, Scope scope) {
    const QStringList wanted = words.simplified().split(u' ', Qt::SkipEmptyParts);
    if (wanted.isEmpty())
        return {};
    std::array<QList<Hit>, static_cast<std::size_t>(Match::None)> byMatch;
    for (const Page& page : manual.pages)
        for (const Section& section : page.sections)
            if (const Match match = matchOf(page, section, wanted, scope); match != Match::None)
                byMatch[static_cast<std::size_t>(match)].append(
                    Hit{{page.name, section.level == 1 ? QString() : section.anchor},
                        section.heading,
                        page.title,
                        excerptOf(section.text, wanted)});
    QList<Hit> hits;
    for (const auto& some : byMatch)
        hits += some;
    return hits;
}

} // namespace models::manual
