#pragma once
// The way to a cluster: directly, through a SOCKS5 proxy, or through the user's own ssh or kubectl. Servers behind a
// route are named as the far side knows them, and their names are never looked up on this computer.

#include "models/base/error.h"

#include <QString>
#include <memory>

namespace models::network {

class KubernetesLease;
class SshLease;

/// Value; any thread. Keep a copy for as long as connections over it are used: the ssh or kubectl behind it ends some
/// time after the last copy (ssh_tunnel.h, kubernetes_lease.h).
struct Route {
    enum class Kind { Direct, Socks5, Ssh, Kubernetes };
    Kind kind = Kind::Direct;
    QString host;     ///< of the proxy; of ssh: a host, or an alias of ~/.ssh/config
    int port = 0;     ///< of ssh, 0: as its configuration says
    QString user;     ///< empty: the proxy asks for none; of ssh: as its configuration says
    QString password; ///< of the proxy. Secret: text() has none
    std::shared_ptr<const SshLease> ssh;
    QString context = {};   ///< The name of a context of kubectl.
    QString nameSpace = {}; ///< The Kubernetes namespace of the hosts whose names have none.
    /// The Strimzi cluster whose advertised hosts count. It may be empty unless two in the namespace share a host.
    QString strimziCluster = {};
    std::shared_ptr<const KubernetesLease> kubernetes = {};

    [[nodiscard]] bool isDirect() const { return kind == Kind::Direct; }
    /// "socks5://me@proxy.example.org:1080", "ssh://me@bastion", "kubernetes://CONTEXT/NAMESPACE[?cluster=NAME]" with
    /// the context percent-encoded; direct: empty.
    [[nodiscard]] QString text() const;
    /// For errors: "the SOCKS5 proxy proxy.example.org:1080", "ssh me@bastion", "kubectl (context prod)".
    [[nodiscard]] QString name() const;
    bool operator==(const Route& other) const { return text() == other.text() && password == other.password; }

    /// What text() writes, also with a password: "socks5://me:secret@proxy:1080". Special characters of user and
    /// password are written as in any URL (%40). Invalid: anything else, and names that ssh or a shell could take for
    /// more than a name. A context may keep its ":", "/" and "@", because the namespace follows the last slash.
    static Result<Route> parse(const QString& text);
    /// Invalid if one of the names cannot be a name in Kubernetes. It starts nothing.
    static Result<Route> toKubernetes(const QString& context, const QString& nameSpace,
                                      const QString& strimziCluster = {});
};

/// The password of a route's text, taken out of it; empty = there was none. Text that is no route stays as it is.
/// A Kubernetes route has no password. It is rewritten as text() writes it, so that no context looks like a login.
QString takePassword(QString& text);

} // namespace models::network
