#include "ui/messages/search_report.h"

#include "models/base/format.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/many.h"

namespace ui::messages {

using models::search::PatternKind;
using models::search::Search;
using models::search::SearchEnd;
namespace format = models::format;

namespace {

struct SearchReport {
    Q_DECLARE_TR_FUNCTIONS(SearchReport)
public:
    static QString coverage(const Search& search, const QString& limits) {
        if (search.state() == Search::State::Stopping)
            return tr("Stopping…");
        if (search.isRunning()) {
            const QString left = format::countShort(static_cast<double>(search.progress().left));
            const QString progress =
                search.topics().size() > 1
                    ? tr("Topic %1 of %2, %3 left.").arg(search.topicIndex() + 1).arg(search.topics().size()).arg(left)
                    : tr("%1 left.").arg(left);
            return limits.isEmpty() ? progress : tr("%1 Searching %2.").arg(progress, limits);
        }
        QString ending;
        if (!search.end())
            ending = tr("The search failed: %1").arg(models::serdes::safeText(search.error().why));
        else if (search.remoteOffsets() > 0)
            ending = tr("Paused before remote storage.");
        else if (*search.end() == SearchEnd::Stopped)
            ending = tr("Stopped before the end.");
        else if (*search.end() == SearchEnd::Budget)
            ending = tr("Stopped at the read limit. Continue reads the same amount again.");
        else if (*search.end() == SearchEnd::Enough)
            ending = tr("Reached the result limit.");
        else if (!search.problems().isEmpty() || search.hasCutLists())
            ending = tr("The search is incomplete.");
        else if (search.hasSkippedRemoteData())
            ending = tr("Searched only local data.");
        else
            return limits.isEmpty() ? tr("Searched all messages.") : tr("Searched %1.").arg(limits);
        return limits.isEmpty() ? ending : tr("%1 Filters: %2.").arg(ending, limits);
    }

    static QString firstProblem(const Search& search) {
        const auto& problem = search.problems().first();
        const QString where =
            problem.from < 0 ? tr("partition %1").arg(problem.partition)
            : problem.to < 0 ? tr("partition %1 from offset %2").arg(problem.partition).arg(format::count(problem.from))
                             : tr("partition %1, offsets %2 to %3")
                                   .arg(problem.partition)
                                   .arg(format::count(problem.from), format::count(problem.to - 1));
        return tr("Could not read %1 (%2).")
            .arg(problem.partition < 0        ? problem.topic
                 : search.topics().size() > 1 ? QStringLiteral("%1, %2").arg(problem.topic, where)
                                              : where,
                 models::serdes::safeText(problem.error.why));
    }
};

} // namespace

bool looksLikeCondition(const Search& search) {
    return search.state() == Search::State::Over && search.pattern().kind() == PatternKind::Text &&
           models::search::Expression::readsAsCondition(search.pattern().source());
}

bool dependsOnCase(const Search& search) {
    const QString& text = search.pattern().source();
    return search.state() == Search::State::Over && search.pattern().kind() == PatternKind::Text &&
           text.toLower() != text.toUpper();
}

QString remoteDataWarning(const Search& search) {
    return SearchReport::tr("The oldest %1 offsets of %2 are only in remote storage. Reading them is slow and may be "
                            "billed.")
        .arg(format::count(search.remoteOffsets()), search.topics().value(search.topicIndex()));
}

ResultText reportOn(const Search& search, const query::Query& query) {
    const auto progress = search.progress();
    ResultText text;
    text.count = (progress.matched == 1 ? SearchReport::tr("%1 match") : SearchReport::tr("%1 matches"))
                     .arg(format::count(progress.matched));
    text.sentence = SearchReport::tr("in %1 message(s).", nullptr, widgets::many(progress.scanned))
                        .arg(format::count(progress.scanned)) +
                    u' ' + SearchReport::coverage(search, query.limitsText());
    if (const QString explanation = search.explanation(); !search.isRunning() && !explanation.isEmpty())
        text.notes << explanation;
    if (!search.routeReason().isEmpty())
        text.notes << SearchReport::tr("Reading through librdkafka, which is slower: %1.").arg(search.routeReason());
    if (!search.problems().isEmpty())
        text.notes << SearchReport::firstProblem(search);
    if (progress.problems > 1)
        text.notes << SearchReport::tr("%1 more range(s) could not be read.", nullptr,
                                       widgets::many(progress.problems - 1))
                          .arg(format::count(progress.problems - 1));
    const auto& unread = search.pattern().decoders().unread;
    const bool hasUnread = unread && !unread->reasons().isEmpty();
    if (hasUnread)
        text.notes << SearchReport::tr("%1 message(s) could not be decoded: %2", nullptr,
                                       widgets::many(unread->count()))
                          .arg(format::count(unread->count()), unread->reasons().first().first);
    const bool hasFailed = search.state() == Search::State::Over && !search.end();
    text.isAlarming =
        hasUnread || hasFailed || !search.problems().isEmpty() || search.hasCutLists() || search.isMistyped();
    return text;
}

std::pair<QString, QString> whyNoResults(const Search& search, const query::Query& query) {
    const QString topics = query.valueText(query::Limit::Topics);
    const QString limits = query.limitsText(query::kAllLimits & ~query::Limits(query::Limit::Topics));
    const auto withLimits = [&limits](const QString& text) {
        return limits.isEmpty() ? text : SearchReport::tr("%1 The search was limited to %2.").arg(text, limits);
    };
    if (const auto& unread = search.pattern().decoders().unread; unread && !unread->reasons().isEmpty())
        return {SearchReport::tr("No results in the messages that could be decoded"),
                withLimits(unread->reasons().first().first)};
    if (!search.problems().isEmpty())
        return {SearchReport::tr("No results in the messages that could be read"),
                withLimits(shell::whatFailed(search.problems().first().error))};
    if (search.end() != SearchEnd::Finished)
        return {SearchReport::tr("No results so far"),
                withLimits(SearchReport::tr("The search stopped before the end of %1.").arg(topics))};
    if (search.hasSkippedRemoteData())
        return {SearchReport::tr("No results in local data"),
                withLimits(SearchReport::tr("Older messages in remote storage were not searched."))};
    const QString title = SearchReport::tr("No results");
    if (const QString why = search.explanation(); !why.isEmpty())
        return {search.notRead() > 0 || search.hasCutLists() ? SearchReport::tr("Some values could not be read")
                                                             : title,
                withLimits(why)};
    if (looksLikeCondition(search))
        return {
            title,
            withLimits(
                SearchReport::tr("No message in %1 contains this text, but it looks like a condition.").arg(topics))};
    QString text = limits.isEmpty()
                       ? SearchReport::tr("No message in %1 matches.").arg(topics)
                       : SearchReport::tr("No message in %1 matches within these limits: %2.").arg(topics, limits);
    if (dependsOnCase(search))
        text += u' ' + SearchReport::tr("Text search is case-sensitive.");
    return {title, text};
}

} // namespace ui::messages
