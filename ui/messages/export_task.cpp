#include "ui/messages/export_task.h"

#include "models/audit/record_read.h"
#include "models/base/format.h"
#include "models/base/future_then.h"
#include "models/base/language.h"
#include "models/changes/principal.h"
#include "models/masking/masker.h"
#include "models/session/cluster_session.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/many.h"

#include <QCoreApplication>

namespace ui::messages {

namespace format = models::format;

namespace {

struct ExportTask {
    Q_DECLARE_TR_FUNCTIONS(ExportTask)
public:
    bool isWritten = false;
    int entriesPending = 0;
    shell::Notice outcome;

    void warn(const QString& sentence) {
        outcome.text += QStringLiteral(". ") + sentence;
        outcome.tone = theme::Tone::Warn;
    }
};

struct Exported {
    QMap<QString, qint64> counts; ///< By topic.
    qint64 withheld = 0;
    qint64 unsettled = 0;     ///< The messages of aborted and open transactions.
    QString whyUnmarked = {}; ///< Why those are unknown.
};

models::Result<Exported> writeExport(ExportOrder order, const models::client::ClientConfig& config,
                                     models::JobControl& control) {
    auto& rows = order.rows;
    std::optional<models::masking::Masker> masker;
    if (const auto& first = rows.topics.first(); order.masks)
        masker.emplace(*order.masks, first.name, first.decoders.key, first.decoders.value);
    Exported exported;
    if (auto& first = rows.topics.first(); order.readsTransactions) {
        if (const auto found = models::messages::readTransactions(config, first.name, rows.records))
            first.transactions = *found;
        else
            exported.whyUnmarked = found.error().why;
    }
    exported.unsettled = models::messages::countUnsettled(rows.records, rows.sources, rows.topics);
    for (qsizetype row = 0; row < rows.records.size(); ++row) {
        if (control.cancelled())
            return models::JobControl::cancelledError();
        if (masker && rows.sources.at(row) == 0)
            rows.records[row] = masker->maskOrWithhold(rows.records.at(row));
        ++exported.counts[rows.topicOf(row).name];
        exported.withheld += models::messages::isWithheld(rows.records.at(row)) ? 1 : 0;
    }
    if (const auto* table = std::get_if<models::messages::TableFormat>(&order.format)) {
        TRY(models::messages::exportColumns(rows, order.columns, order.path, *table, control));
        return exported;
    }
    const auto whole = std::get<models::messages::ExportFormat>(order.format);
    if (whole == models::messages::ExportFormat::Csv || whole == models::messages::ExportFormat::ExactCsv) {
        // In these files a withheld message would read as a tombstone, and an import would send it as one.
        models::messages::RowSet kept{.topics = rows.topics};
        for (qsizetype row = 0; row < rows.records.size(); ++row) {
            if (models::messages::isWithheld(rows.records.at(row))) {
                --exported.counts[rows.topicOf(row).name];
                continue;
            }
            kept.records.append(rows.records.at(row));
            kept.sources.append(rows.sources.at(row));
        }
        rows = kept;
    }
    TRY(models::messages::exportMessages(rows.records, rows.sources, rows.topics, order.path, whole, control));
    return exported;
}

QString savedSentence(qint64 count, const QString& path) {
    return ExportTask::tr("Saved %1 message(s) to %2", nullptr, widgets::many(count)).arg(format::count(count), path);
}

} // namespace

shell::RunningTask startExport(const ExportOrder& order, const models::session::ClusterSession& session,
                               models::JobRunner& jobs, models::audit::AuditLog* audit) {
    const auto& topics = order.rows.topics;
    const QString title = topics.size() == 1
                              ? ExportTask::tr("Exporting %1").arg(topics.first().name)
                              : ExportTask::tr("Exporting %n topic(s)", nullptr, static_cast<int>(topics.size()));
    const auto state = std::make_shared<ExportTask>();
    const auto written = [state, audit, runner = &jobs, key = session.key(), name = session.name(),
                          principal = models::changes::principalOf(session.config().client), path = order.path,
                          notLoaded = order.notLoaded, unmasked = order.hasOriginals ? topics.first().name : QString()](
                             const models::Result<Exported>& exported) {
        state->isWritten = true;
        if (!exported) {
            if (exported.error().code != models::ErrorCode::Cancelled)
                state->outcome = {shell::failureSentence(exported.error()), theme::Tone::Bad};
            return;
        }
        state->outcome = {
            savedSentence(std::accumulate(exported->counts.begin(), exported->counts.end(), qint64(0)), path),
            theme::Tone::Good};
        if (notLoaded > 0)
            state->warn(ExportTask::tr("%Ln selected message(s) could not be included: no longer loaded", nullptr,
                                       widgets::many(notLoaded)));
        if (exported->withheld > 0)
            state->warn(ExportTask::tr("Withheld the contents of %Ln message(s) that could not be masked", nullptr,
                                       widgets::many(exported->withheld)));
        if (exported->unsettled > 0)
            state->warn(ExportTask::tr("Marked %Ln message(s) of aborted or open transactions", nullptr,
                                       widgets::many(exported->unsettled)));
        if (!exported->whyUnmarked.isEmpty())
            state->warn(ExportTask::tr("Messages of aborted or open transactions could not be marked: %1")
                            .arg(exported->whyUnmarked));
        if (audit == nullptr)
            return;
        for (const auto& [topic, count] : exported->counts.asKeyValueRange()) {
            ++state->entriesPending;
            const models::language::InEnglish english; // for the audit log
            const QString detail = savedSentence(count, path);
            models::task::then(
                models::audit::recordRead(*audit, key, name, QStringLiteral("ExportMessages"), topic,
                                          topic == unmasked ? ExportTask::tr("%1, without masking").arg(detail)
                                                            : detail,
                                          QStringLiteral("window"), principal),
                runner, [state](const models::Result<qint64>& entry) {
                    --state->entriesPending;
                    if (!entry)
                        state->warn(
                            ExportTask::tr("The export could not be recorded in History: %1").arg(entry.error().why));
                });
        }
    };
    const QPointer<models::Job> job = jobs.start<Exported>(
        title,
        [order, config = session.config().client](models::JobControl& control) {
            return writeExport(order, config, control);
        },
        &jobs, written);
    return {.cluster = session.key(),
            .title = title,
            .progress =
                [job, state] {
                    shell::TaskProgress progress;
                    progress.finished =
                        (state->isWritten || job == nullptr || job->isOver()) && state->entriesPending == 0;
                    progress.outcome = state->outcome;
                    if (job != nullptr && job->total() > 0) {
                        progress.share = static_cast<double>(job->done()) / static_cast<double>(job->total());
                        progress.text =
                            ExportTask::tr("%1 of %2").arg(format::count(job->done()), format::count(job->total()));
                    }
                    return progress;
                },
            .stop =
                [job] {
                    if (job != nullptr)
                        job->cancel();
                }};
}

} // namespace ui::messages
