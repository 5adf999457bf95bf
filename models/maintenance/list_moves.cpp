// Lists the running moves and the throttles, or waits for the moves to end.
#include "models/maintenance/cells.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/queries.h"
#include "models/maintenance/text.h"
#include "models/maintenance/throttle_notes.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <QDeadlineTimer>
#include <thread>

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

constexpr std::chrono::milliseconds kMeasuringTime{1500};
constexpr std::chrono::milliseconds kLongestPause{2000};
constexpr std::chrono::seconds kOutageTolerated{60}; ///< A wait outlasts the election of a new controller.

/// Reads the metadata again each time, because the context would remember it.
Result<BrokersDetail> lookAtMoves(wire::AdminClient& admin, ProgressMeter& meter) {
    const auto metadata = TRY(admin.metadata());
    BrokersDetail detail(reportBrokers(admin.maintenance(), metadata), &meter);
    if (!detail.report.moves)
        return std::unexpected(detail.report.moves.error());
    return detail;
}

Result<BrokersDetail> awaitMoves(wire::AdminClient& admin, ProgressMeter& meter, QDeadlineTimer deadline) {
    QDeadlineTimer outage(kOutageTolerated);
    for (std::chrono::milliseconds pause{100};; pause = std::min(pause * 2, kLongestPause)) {
        // The full report lists every replica, so it is only asked for when it may be the last one.
        const auto moves = admin.maintenance().moves();
        const bool passing =
            !moves && (moves.error().code == ErrorCode::TimedOut || moves.error().code == ErrorCode::Unreachable);
        if (moves)
            outage = QDeadlineTimer(kOutageTolerated);
        else if (!passing || outage.hasExpired() || deadline.hasExpired())
            return std::unexpected(moves.error());
        if (const bool isLast = deadline.hasExpired(); isLast || (moves && moves->isEmpty())) {
            auto detail = lookAtMoves(admin, meter);
            if (isLast || !detail || detail->progress.table.rows.isEmpty())
                return detail;
        }
        std::this_thread::sleep_for(pause);
    }
}

Section throttleSection(const BrokerReport& report, const Result<Leftover>& own) {
    Section section{.id = u"throttles"_s,
                    .title = Text::tr("Throttles"),
                    .table = {{{u"type"_s, Text::tr("Type")},
                               {u"name"_s, Text::tr("Name")},
                               {u"setting"_s, Text::tr("Setting")},
                               {u"value"_s, Text::tr("Value")},
                               {u"setBySamsa"_s, Text::tr("Set by Samsa")}}},
                    .emptyText = Text::tr("No broker has a throttle.")};
    const auto present = own ? own->present : QList<ThrottleSetting>();
    for (const auto& broker : report.brokers) {
        const QString id = QString::number(broker.node.id);
        if (!broker.up || broker.silent)
            section.certainty = Certainty::atLeast(Text::tr("broker %1 does not answer").arg(id));
        else if (broker.settingsDenied)
            section.certainty = Certainty::atLeast(Text::tr("this login is not allowed to read the brokers' settings"));
        for (const auto& name : broker.rates.keys()) {
            const QString rate = broker.rates.value(name);
            const bool isOurs = std::ranges::any_of(
                present, [&](const ThrottleSetting& each) { return each.resource.name == id && each.name == name; });
            section.table.rows.append({id + u' ' + name,
                                       {codeCell("broker", Text::tr("broker")),
                                        {id},
                                        {name},
                                        {rateText(rate), rate.isEmpty() ? -1 : rate.toDouble()},
                                        own ? flagCell(isOurs) : nullCell()}});
        }
    }
    for (const auto& each : present)
        if (each.resource.kind == client::ResourceKind::Topic)
            section.table.rows.append({each.resource.name + u' ' + each.name,
                                       {codeCell("topic", Text::tr("topic")),
                                        {each.resource.name},
                                        {each.name},
                                        {each.ours},
                                        flagCell(true)}});
    if (!section.certainty.isExact())
        section.emptyText = Text::tr("None was found, but the list may be incomplete.");
    return section;
}

Result<Leftover> ownThrottle(Context& context) {
    return leftoverOf(context, TRY(throttleNotesOf(context)).own);
}

Result<Answer> listMoves(const Arguments& arguments, Context& context) {
    const bool waits = arguments.flag(u"wait"_s);
    const int timeout = arguments.integer(u"timeout"_s);
    if (arguments.has(u"timeout"_s) && (!waits || timeout < 1))
        return fail(ErrorCode::Invalid, {}, Text::tr("--timeout needs --wait and a number of seconds above zero."));
    auto* admin = TRY(context.backend<wire::AdminClient>());
    ProgressMeter meter;
    auto detail = TRY(waits ? awaitMoves(*admin, meter, QDeadlineTimer(timeout < 0 ? -1 : timeout * qint64{1000}))
                            : lookAtMoves(*admin, meter));
    if (!waits && detail.progress.bytesLeft > 0) {
        std::this_thread::sleep_for(kMeasuringTime);
        detail = TRY(lookAtMoves(*admin, meter));
    }
    const auto& progress = detail.progress;
    const bool moving = !progress.table.rows.isEmpty();
    Section moves{.id = u"moves"_s,
                  .title = Text::tr("Moves"),
                  .table = progress.table,
                  .emptyText = Text::tr("No partitions are moving.")};
    for (const auto& [id, directories] : std::as_const(detail.report.directories).asKeyValueRange())
        if (!directories) {
            moves.certainty = Certainty::atLeast(Text::tr("broker %1 did not report its log directories").arg(id));
            moves.emptyText = Text::tr("No partitions are moving between brokers.");
        }
    const PlainTable total{{{u"moves"_s, Text::tr("Moves"), true},
                            {u"left"_s, Text::tr("Left to copy"), true},
                            {u"timeLeft"_s, Text::tr("Time left"), true}},
                           {{{},
                             {countCell(progress.table.rows.size()), bytesCell(progress.bytesLeft),
                              moving ? timeLeftCell(progress.timeLeft) : nullCell()}}}};
    const auto own = ownThrottle(context);
    Answer answer{
        {moves, {u"total"_s, Text::tr("Total"), total, moves.certainty, true}, throttleSection(detail.report, own)}};
    if (!own)
        answer.notes.append(Text::tr("It is unknown which throttles are Samsa's: %1.").arg(own.error().why));
    else if (!own->present.isEmpty())
        answer.notes.append(
            moving
                ? Text::tr("When the moves have ended, \"samsa partition throttle --remove\" removes Samsa's throttle.")
                : Text::tr("Samsa's throttle is still set. \"samsa partition throttle --remove\" removes it."));
    if (waits && moving) {
        answer.notes.prepend(Text::tr("The moves did not end in time. They continue."));
        answer.ok = false;
    }
    return answer;
}

} // namespace

void declareListMoves(Registry& registry) {
    registry.add({.id = u"partition moves"_s,
                  .title = Text::tr("Show the running moves, their time left and the throttles"),
                  .description = Text::tr("It includes moves that other tools started."),
                  .parameters = {{.name = u"wait"_s,
                                  .type = Parameter::Type::Flag,
                                  .help = Text::tr("Wait until no partition is moving.")},
                                 {.name = u"timeout"_s,
                                  .type = Parameter::Type::Integer,
                                  .help = Text::tr("Stop waiting after this many seconds, and exit with 3.")}},
                  .examples = {QStringList(), {u"--wait"_s, u"--timeout"_s, u"600"_s}},
                  .query = listMoves});
}

} // namespace models::maintenance
