#pragma once
// What the pages ACLs and Users say when their list cannot be shown, or is out of date.

#include "models/access/access_service.h"

class QAction;

namespace ui::widgets {
class StateView;
}

namespace ui::access {

enum class Part { Rules, Users };

/// Fills `view` and returns true if the list cannot be shown.
bool showPartState(widgets::StateView* view, const models::access::AccessService& service, Part part,
                   const QString& cluster, QAction* again);
/// `turnOn` is the action that gives a local cluster an authorizer. Without it, the view offers `copySettings`.
void showNoAuthorizer(widgets::StateView* view, const QString& cluster, QAction* turnOn, QAction* copySettings);
/// The lines for server.properties that turn ACLs on.
QString authorizerSettings();
/// Says how old the list is, if it could not be refreshed. Otherwise it is empty.
QString staleNote(const models::access::AccessService& service, Part part,
                  const models::session::ClusterSession& session);

} // namespace ui::access
