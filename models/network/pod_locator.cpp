#include "models/network/pod_locator.h"

#include "models/network/kubectl_process.h"

#include <QHostAddress>
#include <QJsonArray>
#include <algorithm>

namespace models::network {

using namespace Qt::StringLiterals;

namespace {

constexpr int kIngressPort = 443;

QString objectName(const QJsonObject& object) {
    return object[u"metadata"][u"name"].toString();
}

bool isPodReady(const QJsonObject& pod) {
    if (pod[u"status"][u"phase"] != u"Running"_s || pod[u"metadata"][u"deletionTimestamp"].isString())
        return false;
    for (const QJsonValue condition : pod[u"status"][u"conditions"].toArray())
        if (condition[u"type"] == u"Ready"_s)
            return condition[u"status"] == u"True"_s;
    return true;
}

/// A service's target port is a number, or the name of a container's port. It returns 0 if the pod lacks that name.
int containerPort(const QJsonObject& pod, const QJsonValue& target) {
    if (!target.isString())
        return target.toInt();
    for (const QJsonValue container : pod[u"spec"][u"containers"].toArray())
        for (const QJsonValue port : container[u"ports"].toArray())
            if (port[u"name"] == target)
                return port[u"containerPort"].toInt();
    return 0;
}

QString brokerSelector(const QString& cluster) {
    return cluster.isEmpty() ? u"strimzi.io/broker-role=true"_s
                             : u"strimzi.io/cluster=%1,strimzi.io/broker-role=true"_s.arg(cluster);
}

/// Evaluates a port template such as "9000 + {nodeId}". It returns 0 for one that it cannot read.
int portFromTemplate(QString formula, int nodeId) {
    qint64 sum = 0;
    formula.replace(u"{nodeId}"_s, QString::number(nodeId)).replace(u'-', u"+-1*"_s);
    for (const auto& term : formula.split(u'+')) {
        qint64 product = 1;
        for (const auto& factor : term.split(u'*'))
            product = std::clamp<qint64>(product * factor.trimmed().toInt(), -65536, 65536);
        sum += product;
    }
    return static_cast<int>(std::clamp<qint64>(sum, 0, 65536));
}

/// Whether a listener of a Kafka resource makes the broker in this pod advertise that address.
bool advertises(const QJsonValue& listener, const QString& pod, const QString& host, int port) {
    const int nodeId = pod.section(u'-', -1).toInt();
    const QJsonValue settings = listener[u"configuration"];
    QJsonValue own;
    for (const QJsonValue broker : settings[u"brokers"].toArray())
        if (broker[u"broker"].toInt(-1) == nodeId)
            own = broker;
    QString ownHost = own[u"advertisedHost"].toString(
        settings[u"advertisedHostTemplate"].toString(own[u"host"].toString(settings[u"hostTemplate"].toString())));
    ownHost.replace(u"{nodeId}"_s, QString::number(nodeId)).replace(u"{nodePodName}"_s, pod);
    const QString type = listener[u"type"].toString();
    int ownPort =
        type == u"ingress" || type == u"route" ? kIngressPort : own[u"nodePort"].toInt(listener[u"port"].toInt());
    if (const QJsonValue formula = settings[u"advertisedPortTemplate"]; formula.isString())
        ownPort = portFromTemplate(formula.toString(), nodeId);
    return ownHost.compare(host, Qt::CaseInsensitive) == 0 && own[u"advertisedPort"].toInt(ownPort) == port;
}

class PodLocator {
public:
    PodLocator(const Kubectl& kubectl, const PodQuestion& question)
        : m_kubectl(kubectl)
        , m_question(question)
        , m_labels(question.host.split(u'.')) {}

    Result<PodAnswer> locate();

private:
    /// Each of these returns no pods if the name is not of its kind.
    Result<PodAnswer> byService(const QString& nameSpace, const QString& name);
    Result<PodAnswer> byPod(const QString& nameSpace, const QString& name, const QString& subdomain);
    Result<PodAnswer> byAddress();
    Result<PodAnswer> byShortName();
    Result<PodAnswer> byAdvertisedHost();
    Result<PodAnswer> readyAmong(const QList<QJsonObject>& pods, const QString& nameSpace, const QJsonValue& port,
                                 const QString& selector) const;

    /// Something that is missing or hidden is an empty value, because the name may be of another kind.
    template <class T>
    Result<T> orNothing(const Result<T>& result, const QString& nameSpace) {
        if (result)
            return result;
        const auto code = result.error().code;
        // A refusal in another namespace says nothing, because "example.org" is looked for in the namespace "org".
        if (code == ErrorCode::NotAuthorized && !m_refusal && (nameSpace == m_question.nameSpace || isCertain()))
            m_refusal = result.error();
        const bool isAbsent =
            code == ErrorCode::NotFound || code == ErrorCode::NotAuthorized || code == ErrorCode::Unsupported;
        return isAbsent ? Result<T>(T()) : result;
    }
    /// Whether the name cannot belong to a host outside the cluster.
    [[nodiscard]] bool isCertain() const {
        return m_labels.size() == 1 || m_question.host.endsWith(u".svc") ||
               m_question.host.endsWith(u".svc.cluster.local");
    }

    const Kubectl& m_kubectl;
    const PodQuestion& m_question;
    const QStringList m_labels;
    std::optional<Error> m_refusal;
};

Result<PodAnswer> PodLocator::locate() {
    const bool isService = m_labels.value(2) == u"svc";
    auto answer = isService ? TRY(byService(m_labels[1], m_labels[0])) : PodAnswer();
    if (answer.pods.isEmpty() && !m_question.mayBeOutside)
        answer = TRY(byAdvertisedHost());
    if (answer.pods.isEmpty() && !isService)
        answer = TRY(QHostAddress(m_question.host).isNull() ? byShortName() : byAddress());
    if (!answer.pods.isEmpty())
        return answer;
    if (m_question.mayBeOutside && !isCertain())
        return PodAnswer{.isStable = true};
    if (m_refusal)
        return std::unexpected(*m_refusal);
    const QString nameSpace = isService ? m_labels[1] : m_question.nameSpace;
    return fail(ErrorCode::NotFound, kubectlName(m_kubectl.context()),
                KubectlText::tr("No service or pod in the namespace %1 has the address %2:%3. Compare it with what "
                                "“%4” lists. If it is an external listener's, connect without Kubernetes.")
                    .arg(nameSpace, m_question.host, QString::number(m_question.port),
                         kubectlCommand(m_kubectl.context(), nameSpace, u"get services,pods"_s)));
}

Result<PodAnswer> PodLocator::readyAmong(const QList<QJsonObject>& pods, const QString& nameSpace,
                                         const QJsonValue& port, const QString& selector) const {
    PodAnswer answer;
    for (const auto& pod : pods)
        if (const int number = containerPort(pod, port); number > 0 && isPodReady(pod))
            answer.pods.append({nameSpace, objectName(pod), number});
    if (!answer.pods.isEmpty())
        return answer;
    return fail(
        ErrorCode::Busy, kubectlName(m_kubectl.context()),
        KubectlText::tr("No pod behind %1 is ready. Wait until one is, or find out why with “%2”.")
            .arg(m_question.host, kubectlCommand(m_kubectl.context(), nameSpace, u"get pods -l "_s + selector)));
}

Result<PodAnswer> PodLocator::byService(const QString& nameSpace, const QString& name) {
    if (!isKubernetesName(nameSpace) || !isKubernetesName(name))
        return {};
    // Strimzi's labels save a call, and work for a role that may not read services.
    if (const QString suffix = u"-kafka-bootstrap"_s; name.endsWith(suffix)) {
        const QString selector = brokerSelector(name.chopped(suffix.size()));
        const auto pods = TRY(orNothing(m_kubectl.list(u"pods"_s, nameSpace, selector), nameSpace));
        if (!pods.isEmpty())
            return readyAmong(pods, nameSpace, m_question.port, selector);
    }
    const QJsonObject service = TRY(orNothing(m_kubectl.get(u"services"_s, nameSpace, name), nameSpace));
    if (service.isEmpty())
        return {};
    QStringList terms;
    const QJsonObject labels = service[u"spec"][u"selector"].toObject();
    for (auto it = labels.begin(); it != labels.end(); ++it)
        terms.append(it.key() + u'=' + it.value().toString());
    if (terms.isEmpty())
        return fail(ErrorCode::NotFound, kubectlName(m_kubectl.context()),
                    KubectlText::tr("The service %1 selects no pods, so it cannot be forwarded. Use the address that "
                                    "it points to.")
                        .arg(name));
    // The name of a headless service leads straight to its pods, so its port is not translated.
    QJsonValue target = service[u"spec"][u"clusterIP"] == u"None"_s ? QJsonValue(m_question.port) : QJsonValue();
    QStringList ports;
    for (const QJsonValue port : service[u"spec"][u"ports"].toArray()) {
        ports.append(QString::number(port[u"port"].toInt()));
        if (target.isNull() && port[u"port"].toInt() == m_question.port)
            target = port[u"targetPort"].isUndefined() ? port[u"port"] : port[u"targetPort"];
    }
    if (target.isNull())
        return fail(ErrorCode::NotFound, kubectlName(m_kubectl.context()),
                    KubectlText::tr("The service %1 has no port %2. Use one of its ports: %3.")
                        .arg(name, QString::number(m_question.port), ports.join(u", "_s)));
    const QString selector = terms.join(u',');
    return readyAmong(TRY(m_kubectl.list(u"pods"_s, nameSpace, selector)), nameSpace, target, selector);
}

Result<PodAnswer> PodLocator::byPod(const QString& nameSpace, const QString& name, const QString& subdomain) {
    if (!isKubernetesName(nameSpace) || !isKubernetesName(name))
        return {};
    const QJsonObject pod = TRY(orNothing(m_kubectl.get(u"pods"_s, nameSpace, name), nameSpace));
    if (pod.isEmpty() || (!subdomain.isEmpty() && pod[u"spec"][u"subdomain"] != subdomain))
        return {};
    return PodAnswer{{{nameSpace, name, m_question.port}}, true};
}

Result<PodAnswer> PodLocator::byShortName() {
    if (m_labels.size() > 3)
        return {};
    if (m_labels.size() == 3)
        return byPod(m_labels[2], m_labels[0], m_labels[1]);
    auto answer = TRY(byService(m_labels.value(1, m_question.nameSpace), m_labels[0]));
    if (!answer.pods.isEmpty())
        return answer;
    return byPod(m_question.nameSpace, m_labels[0], m_labels.value(1));
}

Result<PodAnswer> PodLocator::byAddress() {
    const auto pods = TRY(orNothing(m_kubectl.list(u"pods"_s, m_question.nameSpace), m_question.nameSpace));
    PodAnswer answer;
    for (const auto& pod : pods)
        if (pod[u"status"][u"podIP"] == m_question.host && pod[u"status"][u"phase"] == u"Running"_s)
            answer.pods.append({m_question.nameSpace, objectName(pod), m_question.port});
    return answer;
}

Result<PodAnswer> PodLocator::byAdvertisedHost() {
    const QString& nameSpace = m_question.nameSpace;
    const auto kafkas = TRY(orNothing(m_kubectl.list(u"kafkas.kafka.strimzi.io"_s, nameSpace), nameSpace));
    if (kafkas.isEmpty())
        return {};
    const auto pods = TRY(m_kubectl.list(u"pods"_s, nameSpace, brokerSelector(m_question.strimziCluster)));
    PodAnswer answer{.isStable = true};
    QStringList clusters;
    for (const auto& kafka : kafkas) {
        for (const QJsonValue listener : kafka[u"spec"][u"kafka"][u"listeners"].toArray()) {
            for (const auto& pod : pods) {
                if (pod[u"metadata"][u"labels"][u"strimzi.io/cluster"] != objectName(kafka) ||
                    !advertises(listener, objectName(pod), m_question.host, m_question.port))
                    continue;
                answer.pods.append({nameSpace, objectName(pod), listener[u"port"].toInt()});
                clusters.append(objectName(kafka));
            }
        }
    }
    if (answer.pods.size() <= 1)
        return answer;
    // A guess could send a change to the wrong cluster.
    clusters.removeDuplicates();
    const QString address = u"%1:%2"_s.arg(m_question.host).arg(m_question.port);
    return fail(ErrorCode::NotFound, kubectlName(m_kubectl.context()),
                clusters.size() > 1
                    ? KubectlText::tr("Several Strimzi clusters advertise %1: %2. Add ?cluster=NAME to the route.")
                          .arg(address, clusters.join(u", "_s))
                    : KubectlText::tr("Several brokers or listeners of %1 advertise %2. Use another listener.")
                          .arg(clusters.first(), address));
}

} // namespace

std::optional<PodAnswer> locateByName(const PodQuestion& question) {
    const QStringList labels = question.host.split(u'.');
    if (labels.value(3) == u"svc" && isKubernetesName(labels[0]) && isKubernetesName(labels[2]))
        return PodAnswer{{{labels[2], labels[0], question.port}}, true};
    if (!question.mayBeOutside || labels.value(2) == u"svc")
        return std::nullopt;
    // A public host such as an OAuth provider must not have to wait for kubectl.
    const bool isOutside = question.host == u"localhost" || !QHostAddress(question.host).isNull() ||
                           labels.size() > 3 || (labels.size() == 3 && labels[2] != question.nameSpace);
    return isOutside ? std::optional(PodAnswer{.isStable = true}) : std::nullopt;
}

Result<PodAnswer> locatePods(const Kubectl& kubectl, const PodQuestion& question) {
    if (auto answer = locateByName(question))
        return *std::move(answer);
    return PodLocator(kubectl, question).locate();
}

} // namespace models::network
