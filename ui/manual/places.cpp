#include "ui/manual/places.h"

#include "models/base/task.h"
#include "models/manual/search.h"
#include "ui/shell/manual_link.h"

#include <QCoreApplication>

namespace ui::manual {

using namespace Qt::StringLiterals;
using models::manual::Target;

namespace {

struct PlacesText {
    Q_DECLARE_TR_FUNCTIONS(ManualPlaces)
};

constexpr qsizetype kOfferedMax = 6;
constexpr qsizetype kLettersMin = 3;

QMap<QString, Target> makeSubjects() {
    const std::initializer_list<std::pair<QString, QString>> links{
        {u"welcome"_s, u"first-steps.md"_s},
        {u"gallery"_s, u"first-steps.md#find-your-way-around-the-window"_s},
        {u"clusters"_s, u"alerts.md#check-a-clusters-health"_s},
        {u"overview"_s, u"alerts.md#check-a-clusters-health"_s},
        {u"flow"_s, u"alerts.md#see-who-writes-and-reads-a-topic"_s},
        {u"flow-list"_s, u"alerts.md#see-who-writes-and-reads-a-topic"_s},
        {u"alerts"_s, u"alerts.md#get-notified"_s},
        {u"topics"_s, u"operate.md#clean-up-topics"_s},
        {u"messages"_s, u"find-and-replay.md#search-a-topic"_s},
        {u"activity"_s, u"consumers.md#see-what-happened-earlier"_s},
        {u"deadletters"_s, u"find-and-replay.md#dead-letters"_s},
        {u"partitions"_s, u"operate.md#move-partitions"_s},
        {u"topic-settings"_s, u"operate.md#clean-up-topics"_s},
        {u"profile"_s, u"find-and-replay.md#query-topics-with-sql"_s},
        {u"send"_s, u"send.md#send-a-message"_s},
        {u"copy"_s, u"send.md#copy-and-replay-messages"_s},
        {u"import"_s, u"send.md#import-a-file"_s},
        {u"erasures"_s, u"send.md#delete-a-key"_s},
        {u"groups"_s, u"consumers.md#find-out-why-a-group-is-behind"_s},
        {u"applications"_s, u"consumers.md#reset-a-streams-application"_s},
        {u"transactions"_s, u"consumers.md#find-a-transaction-that-blocks-consumers"_s},
        {u"sql"_s, u"find-and-replay.md#query-topics-with-sql"_s},
        {u"trace"_s, u"find-and-replay.md#trace-an-id"_s},
        {u"schemas"_s, u"decoding.md#manage-schemas"_s},
        {u"connectors"_s, u"operate.md#run-kafka-connect"_s},
        {u"mirrors"_s, u"backups.md#fail-over-to-a-mirror"_s},
        {u"ksql"_s, u"operate.md#query-ksqldb"_s},
        {u"access"_s, u"operate.md#give-access"_s},
        {u"users"_s, u"operate.md#give-access"_s},
        {u"quotas"_s, u"operate.md#set-a-quota"_s},
        {u"brokers"_s, u"operate.md#stop-or-remove-a-broker"_s},
        {u"settings"_s, u"settings.md#brokers"_s},
        {u"metrics"_s, u"alerts.md#use-prometheus"_s},
        {u"limits"_s, u"connecting.md#managed-services"_s},
        {u"state"_s, u"command-line.md#keep-a-clusters-state-in-git"_s},
        {u"compare"_s, u"command-line.md#compare-two-clusters"_s},
        {u"review"_s, u"alerts.md#review-the-risks"_s},
        {u"backups"_s, u"backups.md"_s},
        {u"audit"_s, u"operate.md#make-a-change-and-undo-it"_s},
        {u"experiments"_s, u"lab.md"_s},
        {u"checkup"_s, u"test-suites.md#find-a-clients-mistakes"_s},
        {u"client-checkup"_s, u"test-suites.md#find-a-clients-mistakes"_s},
        {u"fault-scripts"_s, u"lab.md#write-a-script"_s},
        {u"traffic"_s, u"lab.md#see-what-clients-send-and-brokers-store"_s},
        {u"client-connections"_s, u"lab.md#see-what-clients-send-and-brokers-store"_s},
        {u"segments"_s, u"lab.md#see-what-clients-send-and-brokers-store"_s},
        {u"metadata-log"_s, u"lab.md#see-what-clients-send-and-brokers-store"_s},
        {shell::kManualPage, u"#"_s}, // It leads to the contents.
        {shell::kDecoderProgramSubject, u"decoding.md#decode-a-private-format"_s},
        {shell::kLanguagesSubject, u"first-steps.md#languages"_s},
    };
    QMap<QString, Target> targets;
    for (const auto& [subject, link] : links)
        targets.insert(subject, models::manual::targetOf(link, {}).value());
    return targets;
}

QList<shell::PaletteItem> offers(const models::manual::Manual& manual, const QString& words) {
    QList<shell::PaletteItem> items;
    for (const auto& hit : models::manual::search(manual, words, models::manual::Scope::Headings).mid(0, kOfferedMax))
        items.append({.kind = PlacesText::tr("Manual"),
                      .text = hit.heading,
                      .note = hit.target.section.isEmpty() ? QString() : hit.pageTitle,
                      .location = placeOf(hit.target),
                      .isLastResort = true});
    return items;
}

} // namespace

shell::Location placeOf(const Target& target) {
    shell::Location place{{}, shell::kManualPage, target.page, {}};
    if (!target.section.isEmpty())
        place.view.insert(kSectionKey, target.section);
    return place;
}

const QMap<QString, Target>& subjects() {
    static const auto targets = makeSubjects();
    return targets;
}

shell::Location redirectFromSubject(const shell::Location& place) {
    if (place.view.contains(shell::kManualSubjectKey))
        return placeOf(subjects().value(place.view.value(shell::kManualSubjectKey)));
    return {{}, place.kind, place.name, place.view}; // The manual belongs to no cluster.
}

shell::PaletteSource paletteSource(QObject* owner) {
    const auto manual = std::make_shared<std::optional<models::manual::Manual>>();
    return [owner, manual](const QString& words, int) {
        if (!*manual) {
            manual->emplace(); // It stays empty if it cannot be read, and Help then says why.
            models::task::run(owner, &models::manual::readInstalledManual,
                              [manual](const models::Result<models::manual::Manual>& read) {
                                  *manual = read.value_or(models::manual::Manual());
                              });
        }
        return words.size() < kLettersMin ? QList<shell::PaletteItem>() : offers(**manual, words);
    };
}

} // namespace ui::manual
