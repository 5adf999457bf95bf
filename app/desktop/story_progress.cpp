#include "app/desktop/story_progress.h"

#include "models/base/future_then.h"
#include "ui/shell/window_state.h"

#include <QDateTime>
#include <QRegularExpression>

namespace app::desktop {

using namespace Qt::StringLiterals;
using models::audit::AuditEntry;

namespace {

const auto kStoriesGroup = u"sample"_s;
const auto kStoriesCluster = u"storiesCluster"_s;
const auto kDoneStories = u"doneStories"_s; ///< One bit for each story.

std::optional<Story> storyOf(const AuditEntry& entry) {
    static const QRegularExpression compacts(u"cleanup\\.policy.*compact"_s);
    if (entry.outcome != models::audit::Outcome::Done)
        return std::nullopt;
    if (entry.kind == u"ReplayMessages")
        return Story::SendAgain;
    if (entry.kind == u"GrantAccess")
        return Story::GiveAccess;
    if (entry.kind == u"AlterConfig" && entry.after.contains(compacts))
        return Story::Compact;
    return std::nullopt;
}

} // namespace

StoryProgress::StoryProgress(models::workbench::Services& services, ui::shell::MainWindow& main,
                             ui::shell::WindowState& state, QObject* parent)
    : QObject(parent)
    , m_services(services)
    , m_state(state) {
    connect(&main, &ui::shell::MainWindow::currentLocationChanged, this, [this, &main] { checkPlace(main.place()); });
    if (services.audit)
        connect(services.audit.get(), &models::audit::AuditLog::changed, this, &StoryProgress::checkHistory);
}

void StoryProgress::follow(const QString& clusterKey, const QString& clusterId) {
    m_clusterKey = clusterKey;
    m_sinceMs = QDateTime::currentMSecsSinceEpoch();
    if (m_state.value(kStoriesGroup, kStoriesCluster).toString() == clusterId)
        return;
    m_state.setValue(kStoriesGroup, kStoriesCluster, clusterId);
    m_state.setValue(kStoriesGroup, kDoneStories, 0);
    emit changed();
}

bool StoryProgress::isDone(Story story) const {
    return (m_state.value(kStoriesGroup, kDoneStories).toInt() >> std::to_underlying(story) & 1) != 0;
}

void StoryProgress::markDone(Story story) {
    if (isDone(story))
        return;
    const int before = m_state.value(kStoriesGroup, kDoneStories).toInt();
    m_state.setValue(kStoriesGroup, kDoneStories, before | 1 << std::to_underlying(story));
    emit changed();
}

/// Two stories are done by looking.
void StoryProgress::checkPlace(const ui::shell::Location& place) {
    static const QRegularExpression orderId(uR"(O-\d{6})"_s);
    if (m_clusterKey.isEmpty() || place.cluster != m_clusterKey)
        return;
    if (place.kind == u"groups" && place.name == kStuckSampleGroup)
        markDone(Story::SeeWhyBehind);
    if (place.kind == u"trace" && place.view.value(u"text"_s).contains(orderId))
        markDone(Story::FindOrder);
}

/// The other three change the cluster.
void StoryProgress::checkHistory() {
    if (m_clusterKey.isEmpty())
        return;
    const auto found = m_services.audit->find({.clusterKey = m_clusterKey, .sinceMs = m_sinceMs, .count = 50});
    models::task::then(found, this, [this](const models::Result<QList<AuditEntry>>& entries) {
        for (const AuditEntry& entry : entries.value_or(QList<AuditEntry>()))
            if (const auto story = storyOf(entry))
                markDone(*story);
    });
}

} // namespace app::desktop
