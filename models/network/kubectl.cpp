#include "models/network/kubectl.h"

#include "models/base/reason.h"
#include "models/network/kubectl_process.h"
#include "models/network/waiting.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace models::network {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kKubectlOutputBytesMax = 256 << 20;

Result<void> checkKubernetesName(const QString& context, const QString& name) {
    if (isKubernetesName(name))
        return {};
    return fail(ErrorCode::Invalid, kubectlName(context),
                KubectlText::tr("“%1” cannot be a name in Kubernetes. Use lower-case letters, digits and hyphens.")
                    .arg(name.left(100)));
}

} // namespace

Result<QJsonObject> Kubectl::get(const QString& resource, const QString& nameSpace, const QString& name) const {
    for (const auto& each : {resource, nameSpace, name})
        TRY(checkKubernetesName(m_context, each));
    return json({u"get"_s, resource, name, u"--namespace="_s + nameSpace, u"--output=json"_s});
}

Result<QList<QJsonObject>> Kubectl::list(const QString& resource, const QString& nameSpace,
                                         const QString& selector) const {
    TRY(checkKubernetesName(m_context, resource));
    if (!nameSpace.isEmpty())
        TRY(checkKubernetesName(m_context, nameSpace));
    QStringList arguments{u"get"_s, resource,
                          nameSpace.isEmpty() ? u"--all-namespaces"_s : u"--namespace=%1"_s.arg(nameSpace)};
    if (!selector.isEmpty())
        arguments.append(u"--selector="_s + selector);
    const QJsonArray items = TRY(json(arguments << u"--output=json"_s)).value(u"items").toArray();
    QList<QJsonObject> objects;
    objects.reserve(items.size());
    for (const auto& item : items)
        objects.append(item.toObject());
    return objects;
}

Result<QJsonObject> Kubectl::json(const QStringList& arguments) const {
    const auto process = TRY(KubectlProcess::start(m_context, arguments));
    while (!process->hasEnded()) {
        if (isReadable(m_limits.cancelFd))
            return fail(ErrorCode::Cancelled, kubectlName(m_context), Reason::tr("cancelled"));
        const int left = millisLeft(m_limits.deadline);
        if (left == 0)
            return std::unexpected(kubectlTimeout(m_context, process->lastWords()));
        if (process->output.size() > kKubectlOutputBytesMax)
            return fail(ErrorCode::Corrupt, kubectlName(m_context),
                        KubectlText::tr("kubectl printed too much. Search a single namespace."));
        process->wait(left, m_limits.cancelFd);
    }
    if (!process->hasSucceeded())
        return std::unexpected(kubectlError(m_context, process->lastWords()));
    const auto document = QJsonDocument::fromJson(process->output);
    if (!document.isObject()) // The output may hold a secret, so it is not quoted.
        return fail(ErrorCode::Corrupt, kubectlName(m_context),
                    KubectlText::tr("kubectl did not print JSON. Check that no script around it adds text."));
    return document.object();
}

bool isKubectlMissing(const Error& error) {
    return error.code == ErrorCode::Invalid && error.what == u"kubectl";
}

bool isKubernetesName(const QString& name) {
    const QRegularExpression pattern(uR"(\A[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?\z)"_s);
    return pattern.match(name).hasMatch();
}

} // namespace models::network
