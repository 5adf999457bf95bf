#pragma once
// Helpers for the PageSpecs of pages that show one cluster.

#include "models/workbench/services.h"
#include "ui/shell/page_registry.h"

namespace ui::shell {

using MakeClusterPage = std::function<Page*(PageContext&, models::session::ClusterSession*, QWidget* parent)>;

/// The factory calls `make` only for a cluster that exists.
inline PageSpec::Factory clusterPage(models::workbench::Services& services, const MakeClusterPage& make) {
    return [&services, make](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
        auto* session = services.session(cluster);
        return session != nullptr ? make(context, session, parent) : nullptr;
    };
}

/// For a page that needs only its cluster's session and ChangeService.
template <class T>
PageSpec::Factory clusterPage(models::workbench::Services& services) {
    return clusterPage(services, [&services](PageContext& context, auto* session, QWidget* parent) {
        return new T(context, session, services.changes(session->key()), parent);
    });
}

} // namespace ui::shell
