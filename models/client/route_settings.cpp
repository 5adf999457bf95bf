#include "models/client/route_settings.h"

#include "models/base/reason.h"

namespace models::client {

Result<network::Route> routeOf(const ClientConfig& config) {
    auto route = network::Route::parse(config.properties.value(kRouteSetting));
    const QString password = config.secrets.value(kRoutePassword);
    if (!route || password.isEmpty() || route->isDirect())
        return route;
    if (route->kind == network::Route::Kind::Ssh)
        return fail(ErrorCode::Invalid, kRoutePassword,
                    Reason::tr("ssh passwords are not supported: it logs in with your keys or your agent"));
    if (route->kind == network::Route::Kind::Kubernetes)
        return fail(ErrorCode::Invalid, kRoutePassword,
                    Reason::tr("a Kubernetes route takes no password: kubectl logs in as your kubeconfig says"));
    if (route->user.isEmpty() || password.toUtf8().size() > 255)
        return fail(ErrorCode::Invalid, kRoutePassword,
                    Reason::tr("a password needs a user name and can be at most 255 bytes long"));
    route->password = password;
    return route;
}

bool isRouteSetting(const QString& property) {
    return property == kRouteSetting || property == kRoutePassword;
}

} // namespace models::client
