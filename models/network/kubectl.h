#pragma once
// Reads from a Kubernetes cluster with the user's own kubectl, so that their kubeconfig and login plug-ins apply.
//
//     const Kubectl kubectl(context, {.deadline = now + 20s});
//     const auto topics = TRY(kubectl.list(u"kafkatopics.kafka.strimzi.io"_s, u"kafka"_s,
//     u"strimzi.io/cluster=main"_s));

#include "models/base/error.h"

#include <QJsonObject>
#include <QStringList>
#include <chrono>

namespace models::network {

struct KubectlLimits {
    std::chrono::steady_clock::time_point deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    int cancelFd = -1; ///< The call ends as soon as this descriptor is readable.
};

/// A value whose calls block, on any thread. kubectl has no terminal and no input, and it is killed with its plug-ins
/// at the deadline. The `why` of an error is made of whole, translated sentences, and says what to do. The codes are:
///
///   Invalid               kubectl is not installed (isKubectlMissing), the context is unknown, or a name is invalid
///   AuthenticationFailed  the login has expired, or its plug-in failed or wants input
///   NotAuthorized         the user's role forbids it
///   NotFound              there is no such object
///   Unsupported           the server has no such kind of resource, as when Strimzi is not installed
///   Unreachable, TimedOut, Cancelled, Corrupt
class Kubectl {
public:
    explicit Kubectl(QString context, KubectlLimits limits = {})
        : m_context(std::move(context))
        , m_limits(limits) {}

    [[nodiscard]] const QString& context() const { return m_context; }

    /// A `resource` such as "secrets" or "kafkas.kafka.strimzi.io" comes in the API version that the server prefers.
    [[nodiscard]] Result<QJsonObject> get(const QString& resource, const QString& nameSpace, const QString& name) const;
    /// An empty `nameSpace` means all of them. `selector` is a label selector such as "a=b,c=d".
    [[nodiscard]] Result<QList<QJsonObject>> list(const QString& resource, const QString& nameSpace,
                                                  const QString& selector = {}) const;
    /// Runs kubectl with these arguments after the context, and parses what it prints. An empty context is left out.
    [[nodiscard]] Result<QJsonObject> json(const QStringList& arguments) const;

private:
    QString m_context;
    KubectlLimits m_limits;
};

bool isKubectlMissing(const Error& error);

/// Whether this can name an object: lower-case letters, digits, "-" and ".", with a letter or digit at each end.
bool isKubernetesName(const QString& name);

} // namespace models::network
