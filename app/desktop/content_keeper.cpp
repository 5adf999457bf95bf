#include "app/desktop/content_keeper.h"

#include "models/base/task.h"
#include "models/base/window_content.h"
#include "models/masking/stored_content.h"
#include "models/workbench/content_sweep.h"
#include "models/workbench/session_lock.h"
#include "ui/shell/tab.h"

namespace app::desktop {

using namespace models;
using ui::shell::WindowState;

ContentKeeper::ContentKeeper(workbench::Services& services, WindowState& state)
    : m_services(services)
    , m_state(state) {
    state.setContentRule([this](const QString& cluster) { return contentOf(cluster); });
    if (const auto* store = services.connections.get()) {
        connect(store, &connections::ConnectionStore::loaded, this, &ContentKeeper::followConnections);
        connect(store, &connections::ConnectionStore::changed, this, &ContentKeeper::followConnections);
        if (store->isLoaded())
            followConnections();
    }
}

ContentKeeper::~ContentKeeper() {
    m_state.setContentRule({});
}

/// The sweep finds what an earlier version has stored, and clusters that have only now said which ones they are.
void ContentKeeper::followConnections() {
    m_state.saveSoon();
    // After a failure, the next start tries again.
    task::run(
        this, [database = m_services.database] { return workbench::sweepContent(*database); },
        [](const Result<void>&) {}, task::Lane::Blocking);
}

WindowState::Content ContentKeeper::contentOf(const QString& cluster) {
    using Content = WindowState::Content;
    const auto* store = m_services.connections.get();
    if (store == nullptr || !store->isLoaded() || store->loadError())
        return Content::Undecided;
    const auto* session = m_services.session(cluster);
    if (session == nullptr) // A local cluster is often deleted and started again, but a connection has been removed.
        return workbench::localName(cluster).isEmpty() ? Content::LeftOut : Content::Undecided;
    const auto* masks = m_services.masks(cluster);
    connect(masks, &masking::ClusterMasks::changed, &m_state, &WindowState::saveSoon, Qt::UniqueConnection);
    if (const auto* lock = session->findChild<workbench::SessionLock*>())
        connect(lock, &workbench::SessionLock::changed, &m_state, &WindowState::saveSoon, Qt::UniqueConnection);
    const bool isProduction = session->config().production;
    if (masking::mayStoreContent(isProduction, masks->current()))
        return Content::Saved;
    return masking::mustForgetContent(isProduction, masks->current()) ? Content::LeftOut : Content::Undecided;
}

bool ContentKeeper::losesDraftOf(const ui::shell::Tab& tab) {
    return std::ranges::any_of(tab.toJson().value(u"work").toObject().keys(), window_file::mayHoldContent) &&
           contentOf(tab.cluster()) != WindowState::Content::Saved;
}

} // namespace app::desktop
