#include "ui/messages/search_report.h"

#include "models/base/flag_hints.h"
#include "models/base/format.h"
#include "ui/widgets/many.h"

namespace ui::messages {

using models::search::Caveats;
using models::search::Coverage;
using models::search::PatternKind;
using models::search::Search;
using models::search::SearchEnd;
namespace format = models::format;

namespace {

Caveats caveatsOfSearch(const Search& search) {
    return models::search::caveatsOf(search.coverage(), search.progress().matched);
}

bool hasSkippedRemoteData(const Search& search) {
    return std::ranges::any_of(search.coverage(), [](const Coverage& read) { return read.remoteOffsets > 0; });
}

bool isMistyped(const Search& search) {
    Coverage all;
    for (const auto& read : search.coverage())
        all.add(read);
    return !search.isRunning() && !all.skipped.mistake().isEmpty();
}

struct SearchReport {
    Q_DECLARE_TR_FUNCTIONS(SearchReport)
public:
    static QString coverage(const Search& search, bool isComplete, const QString& limits) {
        if (search.state() == Search::State::Stopping)
            return tr("Stopping…");
        if (search.isRunning()) {
            const QString left = format::countShort(static_cast<double>(search.progress().left));
            return search.topics().size() > 1 ? tr("Topic %1 of %2, %3 left.")
                                                    .arg(search.topicIndex() + 1)
                                                    .arg(search.topics().size())
                                                    .arg(left)
                                              : tr("%1 left.").arg(left);
        }
        if (!search.end())
            return tr("The search failed: %1").arg(models::serdes::safeText(search.error().why));
        if (search.remoteOffsets() > 0)
            return tr("Paused before remote storage.");
        if (*search.end() == SearchEnd::Stopped)
            return tr("Stopped before the end.");
        if (*search.end() == SearchEnd::Budget)
            return tr("Stopped at the read limit.");
        if (*search.end() == SearchEnd::Enough)
            return tr("Reached the result limit.");
        if (!isComplete) // A note says what is missing.
            return {};
        if (hasSkippedRemoteData(search))
            return tr("Searched only local data.");
        return limits.isEmpty() ? QString() : tr("Searched %1.").arg(limits);
    }

    static QString missingIds(const QStringList& missing, bool isCertain) {
        constexpr qsizetype kNamedMax = 3, kCharactersMax = 60;
        QStringList named;
        for (const QString& id : missing.mid(0, kNamedMax))
            named << models::serdes::safeText(id.left(kCharactersMax));
        QString ids = named.join(u", ");
        if (missing.size() > kNamedMax)
            ids = tr("%1 and %2 more").arg(ids, format::count(missing.size() - kNamedMax));
        return isCertain ? tr("Not found: %1.").arg(ids) : tr("Not found so far: %1.").arg(ids);
    }

    static QStringList sentences(const Caveats& caveats) {
        constexpr qsizetype kGapsListedMax = 3;
        QStringList all;
        if (!caveats.isComplete())
            all << tr("The search is incomplete: %1.")
                       .arg(models::withoutFlagHints(caveats.gaps.mid(0, kGapsListedMax).join(u"; ")));
        if (const auto more = static_cast<int>(caveats.gaps.size() - kGapsListedMax); more > 0)
            all << tr("The search has %n more gap(s).", nullptr, more);
        all << caveats.notes;
        for (auto& sentence : all)
            sentence = models::serdes::safeText(sentence);
        return all;
    }
};

} // namespace

bool looksLikeCondition(const Search& search) {
    return search.state() == Search::State::Over && search.pattern().kind() == PatternKind::Text &&
           models::search::Expression::readsAsCondition(search.pattern().source());
}

QString remoteDataWarning(const Search& search) {
    return SearchReport::tr("The oldest %1 offsets of %2 are only in remote storage. Reading them is slow and may be "
                            "billed.")
        .arg(format::count(search.remoteOffsets()), search.topics().value(search.topicIndex()));
}

ResultText reportOn(const Search& search, const query::Query& query, qsizetype idCount) {
    const auto progress = search.progress();
    Caveats caveats = caveatsOfSearch(search);
    if (search.isRunning())
        caveats.notes.clear();
    ResultText text;
    text.notes = SearchReport::sentences(caveats);
    if (idCount == 0) {
        text.count = (progress.matched == 1 ? SearchReport::tr("%1 match") : SearchReport::tr("%1 matches"))
                         .arg(format::count(progress.matched));
        text.sentence = SearchReport::tr("in %1 message(s).", nullptr, widgets::many(progress.scanned))
                            .arg(format::count(progress.scanned));
    } else {
        const QStringList missing = search.missingIds();
        text.count =
            SearchReport::tr("%1 of %2 IDs").arg(format::count(idCount - missing.size()), format::count(idCount));
        text.sentence = SearchReport::tr("in %1 message(s).", nullptr, widgets::many(progress.matched))
                            .arg(format::count(progress.matched));
        const bool hasReadAll =
            search.end() == SearchEnd::Finished && caveats.isComplete() && !hasSkippedRemoteData(search);
        if (!missing.isEmpty() && !search.isRunning())
            text.notes.prepend(SearchReport::missingIds(missing, hasReadAll));
    }
    if (const QString ending = SearchReport::coverage(search, caveats.isComplete(), query.limitsText());
        !ending.isEmpty())
        text.sentence += u' ' + ending;
    if (search.isRunning() && !search.routeReason().isEmpty())
        text.notes << SearchReport::tr("Reading through librdkafka, which is slower: %1.").arg(search.routeReason());
    const bool hasFailed = search.state() == Search::State::Over && !search.end();
    text.isAlarming = hasFailed || !caveats.isComplete() || isMistyped(search);
    return text;
}

std::pair<QString, QString> whyNoResults(const Search& search, const query::Query& query) {
    const QString topics = query.valueText(query::Limit::Topics);
    const QString limits = query.limitsText(query::kAllLimits & ~query::Limits(query::Limit::Topics));
    const auto withLimits = [&limits](const QString& text) {
        return limits.isEmpty() ? text : SearchReport::tr("%1 The search was limited to %2.").arg(text, limits);
    };
    const Caveats caveats = caveatsOfSearch(search);
    const QString why = SearchReport::sentences(caveats).join(u' ');
    if (!caveats.isComplete())
        return {SearchReport::tr("No results in the messages that could be searched"), withLimits(why)};
    if (search.end() != SearchEnd::Finished)
        return {SearchReport::tr("No results so far"),
                withLimits(SearchReport::tr("The search stopped before the end of %1.").arg(topics))};
    if (hasSkippedRemoteData(search))
        return {SearchReport::tr("No results in local data"), withLimits(why)};
    QString text = limits.isEmpty()
                       ? SearchReport::tr("No message in %1 matches.").arg(topics)
                       : SearchReport::tr("No message in %1 matches within these limits: %2.").arg(topics, limits);
    if (looksLikeCondition(search))
        text = withLimits(
            SearchReport::tr("No message in %1 contains this text, but it looks like a condition.").arg(topics));
    return {SearchReport::tr("No results"), why.isEmpty() ? text : QString(text + u' ' + why)};
}

} // namespace ui::messages
