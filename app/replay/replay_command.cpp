#include "app/replay/replay_command.h"

#include "app/common/apply_plan.h"
#include "app/common/exit_code.h"
#include "app/common/interrupts.h"
#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "app/replay/standard_input.h"
#include "embedded-broker/platform/program_end.h"
#include "embedded-broker/platform/terminal.h"
#include "models/base/format.h"
#include "models/replay/duplicates.h"
#include "models/replay/edits.h"
#include "models/replay/replay_messages.h"

#include <QFile>
#include <QFileInfo>
#include <QStringDecoder>
#include <algorithm>
#include <cstdio>
#include <future>
#include <thread>

namespace app::replay {
namespace {

using namespace models;
using namespace Qt::StringLiterals;

void printLines(const QString& text) {
    for (const auto& line : text.split(u'\n'))
        common::printToStderr(line);
}

Result<models::replay::CopyOptions> optionsOf(const Request& request) {
    auto options = request.options;
    std::ranges::sort(options.partitions);
    options.partitions.erase(std::unique(options.partitions.begin(), options.partitions.end()),
                             options.partitions.end());
    for (const auto& text : request.masks)
        options.masks.append(TRY(masking::parseRule(u"*"_s, QString::fromStdString(text))));
    std::tie(options.key, options.value) = TRY(common::choicesOf(request.decoding));
    if (!options.distinct.isEmpty())
        TRY(models::replay::parseDistinctField(options.distinct));
    options.registry = request.source.registryUrl;
    return options;
}

Result<QList<models::replay::Range>> chosenRanges(const Request& request) {
    if (request.offsetsFile.isEmpty())
        return models::replay::parseOffsets(request.offsets);
    QFile file(request.offsetsFile);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::Invalid, request.offsetsFile, file.errorString());
    const QByteArray bytes = file.readAll();
    QStringDecoder decoder(QStringConverter::encodingForData(bytes).value_or(QStringConverter::Utf8));
    return models::replay::parseOffsets(decoder.decode(bytes));
}

Result<std::shared_ptr<const models::replay::Edits>> editsOf(const Request& request,
                                                             const models::replay::CopyOptions& options) {
    using models::replay::Edit;
    auto edits = std::make_shared<models::replay::Edits>();
    for (const auto& text : request.set) {
        auto edit = TRY(models::replay::parseSet(QString::fromStdString(text)));
        edits->list.append(edit);
    }
    for (const auto& text : request.compute) {
        auto edit = TRY(models::replay::parseSet(QString::fromStdString(text), Edit::Kind::Compute));
        edits->list.append(edit);
    }
    for (const auto& place : request.remove)
        edits->list.append({Edit::Kind::Remove, QString::fromStdString(place), {}, {}});
    for (const auto& [place, text, with] : request.replace)
        edits->list.append({Edit::Kind::Replace, QString::fromStdString(place), QString::fromStdString(text),
                            QString::fromStdString(with)});
    for (const auto& edit : edits->list)
        TRY(models::replay::check(edit));
    edits->toOriginal = request.toOriginal;
    edits->key = options.key;
    edits->value = options.value;
    return edits->isEmpty() ? nullptr : edits;
}

/// Leaves the clusters out.
Result<models::replay::Order> orderOf(const Request& request) {
    models::replay::Order order;
    order.options = TRY(optionsOf(request));
    order.edits = TRY(editsOf(request, order.options));
    if (request.toOriginal && (!request.target.isEmpty() || !request.targetTopic.empty() || request.keepPartition))
        return fail(ErrorCode::Invalid, u"--to-original"_qs,
                    u"each message has its own destination: omit --to, --to-cluster, --to-topic, --to-config and "
                    "--keep-partitions"_qs);
    order.chosen = !request.offsets.isNull() || !request.offsetsFile.isEmpty();
    if (request.topics.size() > 1 && (request.target.isEmpty() || !request.targetTopic.empty() || order.chosen))
        return fail(ErrorCode::Invalid, u"--topic"_s,
                    u"several topics go to the topics of the same names on another cluster: give --to-cluster or --to, "
                    "and omit --to-topic and --offsets"_s);
    if (!request.toOriginal && request.targetTopic.empty() && request.target.isEmpty())
        return fail(ErrorCode::Invalid, u"--to-topic"_qs,
                    u"specify the topic to write to, or send dead letters back with --to-original"_qs);
    if (order.chosen)
        order.ranges = TRY(chosenRanges(request));
    order.sourceTopic = request.topics.empty() ? QString() : QString::fromStdString(request.topics.front());
    order.targetTopic = QString::fromStdString(request.targetTopic);
    order.placement = request.keepPartition ? models::replay::Placement::Keep : models::replay::Placement::ByKey;
    auto from = TRY(models::replay::parseBound(QString::fromStdString(request.from)));
    auto until = TRY(models::replay::parseBound(QString::fromStdString(request.until)));
    order.from = from;
    order.until = until;
    order.file = QString::fromStdString(request.file);
    order.reading = request.reading;
    order.messagesPerSecond = request.rate;
    order.withoutTransactions = request.withoutTransactions;
    order.allowsMasked = request.allowsMasked;
    if (!request.id.empty()) {
        order.id = QString::fromStdString(request.id);
        order.named = true;
        TRY(models::replay::checkReplayName(order.id));
    }
    return order;
}

QString progressLine(const models::replay::Progress& progress) {
    using Phase = models::replay::Progress::Phase;
    QString line = u"%1 arrived, %2, %3, %4 of the range"_qs.arg(format::count(progress.tally.sent), format::bytes(progress.tally.bytes), format::rate(progress.perSecond),
        format::percent(progress.offsetsTotal > 0 ? static_cast<double>(progress.offsetsDone) / static_cast<double>(progress.offsetsTotal) : 1));
    if (progress.phase == Phase::Starting)
        line = progress.waitingFor.isEmpty() ? u"starting"_s : progress.waitingFor;
    if (progress.phase == Phase::Waiting)
        line += u"; waiting: "_qs + progress.waitingFor;
    return line;
}

void printPlan(const models::operations::Plan& plan) {
    printLines(plan.title);
    for (const auto& line : plan.lines)
        printLines(line.before.isEmpty()  ? u"  %1: %2"_qs.arg(line.what, line.after)
                   : line.after.isEmpty() ? u"  %1: %2 is removed"_qs.arg(line.what, line.before)
                                          : u"  %1: %2 -> %3"_qs.arg(line.what, line.before, line.after));
    for (const auto& text : plan.consequences + plan.details)
        printLines(u"  "_qs + text);
    for (const auto& each : plan.affected)
        printLines(u"  %1: %2"_s.arg(each.name, each.effect));
    for (const auto& text : plan.warnings)
        printLines(u"  Warning: "_qs + text);
}

/// Asks on the terminal if the plan has warnings. Without a terminal, the answer is yes.
bool agreed(const Request& request, const models::operations::Plan& plan) {
    if (request.yes || plan.warnings.isEmpty() || !platform::isTerminal(platform::kStandardInput))
        return true;
    std::fputs("samsa: continue? [y/N] ", stderr);
    char answer[16] = "";
    return std::fgets(answer, sizeof answer, stdin) != nullptr && (answer[0] == 'y' || answer[0] == 'Y');
}

/// Prints a line every two seconds while it exists. Planning can take long, too: it may have to read a large file, or
/// check the timestamps of a large topic.
class ProgressLines {
public:
    enum class Stage { Planning, Sending };

    ProgressLines(const Request& request, models::replay::ReplayControl& control, Stage stage) {
        if (request.quiet)
            return;
        m_thread = std::thread([&control, stage, ended = m_over.get_future()] {
            while (ended.wait_for(std::chrono::seconds(2)) == std::future_status::timeout) {
                const auto progress = control.progress();
                if (stage == Stage::Sending)
                    printLines(progressLine(progress));
                else if (!progress.waitingFor.isEmpty())
                    printLines(progress.waitingFor);
            }
        });
    }
    ~ProgressLines() {
        m_over.set_value();
        if (m_thread.joinable())
            m_thread.join();
    }

private:
    std::promise<void> m_over;
    std::thread m_thread;
};

int printReport(const models::replay::Report& report) {
    for (const auto& note : report.notes)
        printLines(note);
    const double seconds = static_cast<double>(std::max<qint64>(1, report.elapsedMs)) / 1000;
    printLines(u"%1 arrived, %2; %3 in this run, in %4 (%5)"_qs.arg(
        report.tally.sent == 1 ? u"1 message"_qs : u"%1 messages"_qs.arg(format::count(report.tally.sent)),
        format::bytes(report.tally.bytes), format::count(report.sentNow), format::duration(report.elapsedMs),
        format::rate(static_cast<double>(report.sentNow) / seconds)));
    printLines(report.transactional && report.tally.repeatedMax == 0 ? u"each arrived once in this replay"_qs
               : report.tally.repeatedMax > 0
                   ? u"none is missing; up to %1 may have arrived twice"_qs.arg(format::count(report.tally.repeatedMax))
                   : u"none is missing, none was sent twice"_qs);
    if (!report.finished)
        printLines(u"stopped; run the same command to continue"_qs);
    return report.finished ? kOk : kInterrupted;
}

/// One replay, from its plan to its report.
class Replay {
public:
    explicit Replay(Request request)
        : m_request(std::move(request))
        , m_workbench(common::commandLineOptions()) {}

    [[nodiscard]] const QJsonObject& outcome() const { return m_outcome; }

    /// Returns the exit code, or the error that ended it.
    Result<int> run() {
        auto order = TRY(orderOf(m_request));
        m_source = TRY(common::openCluster(m_workbench, m_request.source));
        m_target = m_source;
        if (!m_request.target.isEmpty()) {
            auto target = common::openCluster(m_workbench, m_request.target);
            if (!target && target.error().what == u"-b") // The workbench knows only the options of the source.
                return fail(ErrorCode::Invalid, u"--to"_qs,
                            u"name the target with either --to-cluster NAME or --to HOST:PORT"_qs);
            m_target = TRY(target);
        }
        order.source = m_source->info().config;
        order.target = m_target->info().config;
        // The target keeps its back ends alive, so the pointer need not own the database.
        const std::shared_ptr<store::Database> database(m_target, TRY(m_target->backend<store::Database>()));
        m_context = std::make_shared<models::replay::ReplayContext>(database);

        const auto pipeline = TRY(m_target->pipeline());
        const auto change = TRY(changeOf(order));
        const auto plan = TRY([&] {
            const ProgressLines lines(m_request, m_context->control, ProgressLines::Stage::Planning);
            return pipeline.plan(change);
        }());
        if (std::ranges::all_of(m_context->parts, &models::replay::Prepared::done)) {
            qint64 sent = 0, repeatedMax = 0;
            for (const auto& part : std::as_const(m_context->parts)) {
                sent += part.earlier->tally.sent;
                repeatedMax += part.earlier->tally.repeatedMax;
            }
            const QString done = u"%1 is done: %2 %3 arrived, and nothing is sent again"_qs.arg(
                order.id, format::count(sent), sent == 1 ? u"message"_qs : u"messages"_qs);
            printLines(done);
            m_outcome = {{u"nothingToDo"_s, done}, {u"sent"_s, sent}, {u"repeatedMax"_s, repeatedMax}};
            if (repeatedMax > 0)
                printLines(u"up to %1 may have arrived twice"_qs.arg(format::count(repeatedMax)));
            return kOk;
        }
        printPlan(plan);
        m_outcome.insert(u"plan"_s, operations::toJson(plan));
        if (m_request.planOnly)
            return kOk;
        QStringList unlock;
        for (const auto& name : m_request.unlock)
            if (!name.empty())
                unlock.append(QString::fromStdString(name));
        TRY(common::refuseIfLocked(*m_target, pipeline, plan, unlock));
        if (!agreed(m_request, plan))
            return fail(ErrorCode::Refused, {}, u"not confirmed; nothing was sent"_s);
        return send(plan, unlock);
    }

private:
    Result<models::replay::ReplayMessages> changeOf(const models::replay::Order& order) {
        models::replay::ReplayMessages change{order, m_context};
        if (!m_request.file.empty())
            return change;
        (void)m_source->lock(); // It finds out whether the source is production.
        change.source = m_source->info();
        change.sourceBackends = std::make_shared<operations::Backends>();
        change.sourceBackends->provide<masking::Masks>(
            [source = m_source]() -> Result<std::shared_ptr<masking::Masks>> {
                return std::make_shared<masking::Masks>(*TRY(source->backend<masking::Masks>()));
            });
        // A plain replay never creates a topic unasked, because its name may be mistyped.
        auto& options = change.order.options;
        const bool isCopy = options.schemaIds == models::replay::SchemaIds::Copy || !options.masks.isEmpty() ||
                            m_request.targetTopic.empty();
        const auto target = m_target->info();
        const bool isAcross = target.key != change.source.key;
        options.createTopic = options.createTopic || (isCopy && isAcross && target.local);
        if (m_request.targetTopic.empty() && !m_request.toOriginal) {
            if (!isAcross)
                return fail(ErrorCode::Invalid, u"--to-topic"_s,
                            u"within one cluster, specify the topic to write to"_s);
            QStringList topics;
            for (const auto& topic : m_request.topics)
                topics << QString::fromStdString(topic);
            change.spreadOver(topics);
        }
        return change;
    }

    Result<int> send(const operations::Plan& plan, const QStringList& unlock) {
        const auto applied = [&] {
            // A second signal ends the program at once, which loses nothing either.
            const common::InterruptScope interrupts([this] {
                printLines(u"stopping after the current batch"_qs);
                m_context->control.stop();
            });
            const ProgressLines lines(m_request, m_context->control, ProgressLines::Stage::Sending);
            return common::unlockAndApply(*m_target, plan, unlock);
        }();
        if (!applied) {
            Error error = applied.error();
            const bool hasBegun = !m_context->control.progress().replayId.isEmpty();
            if (hasBegun)
                m_outcome.insert(u"maybeApplied"_s, true);
            if (hasBegun && common::exitCodeOf(error) == kFailure && error.code != ErrorCode::Corrupt)
                error.why += u"\nnothing is lost: run the same command to continue"_s;
            return std::unexpected(error);
        }
        const auto& report = *m_context->report;
        m_outcome = {{u"plan"_s, m_outcome.value(u"plan")},
                     {u"applied"_s, true},
                     {u"auditId"_s, applied->auditRow},
                     {u"verified"_s, applied->verified},
                     {u"seen"_s, applied->seen},
                     {u"finished"_s, report.finished},
                     {u"sent"_s, report.tally.sent},
                     {u"sentNow"_s, report.sentNow},
                     {u"repeatedMax"_s, report.tally.repeatedMax}};
        return printReport(report);
    }

    QJsonObject m_outcome;
    const Request m_request;
    workbench::Workbench m_workbench;
    std::shared_ptr<workbench::Cluster> m_source;
    std::shared_ptr<workbench::Cluster> m_target;
    std::shared_ptr<models::replay::ReplayContext> m_context;
};

} // namespace

int run(Request request) {
    if (request.file == "-") {
        const auto input = keepStandardInput();
        if (!input.problem.isEmpty())
            return request.conclude(fail(ErrorCode::Storage, u"cannot store standard input"_s, input.problem), {});
        request.file = input.path.toStdString();
        request.topics = {"standard input"};
    }
    Replay replay(request);
    const auto ended = replay.run();
    const int code = request.conclude(ended, replay.outcome());
    // Everything is on disk by now. Closing the connections would take another second, and a caller that killed the
    // program during that second would not learn that all messages had arrived.
    platform::ProgramEnd::exit(code);
}

} // namespace app::replay
