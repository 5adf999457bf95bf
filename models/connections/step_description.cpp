#include "models/connections/step_description.h"

#include "models/base/time_zone.h"
#include "models/connections/services.h"
#include "models/network/route.h"

#include <QCoreApplication>
#include <QLocale>

namespace models::connections {

using namespace models::wire;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(ConnectionTest)
};

QString day(const QDateTime& when) {
    return QLocale().toString(zone::at(when.toMSecsSinceEpoch()), QLocale::ShortFormat);
}

QString millis(qint64 micros) {
    return micros < 1000 ? Words::tr("under 1 ms") : Words::tr("%1 ms").arg(QLocale().toString(micros / 1000));
}

/// "broker 2, kafka-2:9092" or "kafka-2:9092".
QString endpointName(const TestEndpoint& place) {
    return place.broker < 0 ? place.name().left(300)
                            : Words::tr("Broker %1, %2").arg(place.broker).arg(place.name().left(300));
}

const TestEndpoint* firstFault(const StepReport& report) {
    for (const auto& place : report.places)
        if (place.finding != Finding::None)
            return &place;
    return nullptr;
}

QString date(const QDateTime& when) {
    return QLocale().toString(zone::at(when.toMSecsSinceEpoch()).date(), QLocale::ShortFormat);
}

/// What was seen at a place where this step went well, without its name.
QString goodFact(const StepReport& report, const TestEndpoint& place) {
    switch (report.step) {
    case TestStep::Route:
        break;
    case TestStep::Names:
        return place.addresses.mid(0, 4).join(QStringLiteral(", "));
    case TestStep::Ports:
    case TestStep::Login:
        return millis(place.micros);
    case TestStep::Tls:
        return place.chain.isEmpty()
                   ? place.tlsVersion
                   : Words::tr("%1, %2, valid until %3")
                         .arg(place.tlsVersion, place.chain.first().subject.left(200), date(place.chain.first().until));
    case TestStep::Versions:
        return Words::tr("%n request type(s)", nullptr, place.requests);
    case TestStep::Addresses:
        break;
    }
    return {};
}

/// A line for each server, or one for all of them where they say the same.
QString goodLines(const StepReport& report) {
    QStringList names, facts;
    for (const auto& place : report.places) {
        if (place.finding != Finding::None)
            continue;
        const QString name = report.step == TestStep::Names ? place.host : place.name();
        const QString fact = goodFact(report, place);
        if (names.contains(name) && facts.value(names.indexOf(name)) == fact)
            continue;
        names.append(name);
        facts.append(fact);
    }
    if (names.isEmpty())
        return {};
    if (report.step == TestStep::Addresses)
        return Words::tr("%n broker(s)", nullptr, static_cast<int>(names.size()));
    QStringList lines;
    if (names.size() > 1 && facts.count(facts.first()) == facts.size()) {
        lines.append(QStringLiteral("%1: %2").arg(Words::tr("%n server(s)", nullptr, static_cast<int>(names.size())),
                                                  facts.first()));
    } else {
        for (qsizetype i = 0; i < std::min<qsizetype>(names.size(), 3); ++i)
            lines.append(names[i] == facts[i] ? names[i] : QStringLiteral("%1: %2").arg(names[i].left(300), facts[i]));
        if (names.size() > 3)
            lines.append(Words::tr("and %n more", nullptr, static_cast<int>(names.size()) - 3));
    }
    return lines.join(QLatin1Char('\n'));
}

QString certificateSeen(const TestEndpoint& place, const QDateTime& now) {
    if (place.chain.isEmpty())
        return endpointName(place);
    const auto& own = place.chain.first();
    QString who = Words::tr("%1 presents the certificate %2, issued by %3.")
                      .arg(endpointName(place), own.subject.left(200), own.issuer.left(200));
    switch (place.finding) {
    case Finding::CertificateExpired:
        // It may be one of the chain: the first that is over is the one.
        for (const auto& one : place.chain)
            if (one.until.isValid() && one.until < now)
                return who + QLatin1Char(' ') +
                       Words::tr("%1 expired on %2. This computer's clock says %3.")
                           .arg(one.subject.left(200), day(one.until), day(now));
        return who;
    case Finding::CertificateNotYetValid:
        return who + QLatin1Char(' ') +
               Words::tr("It is valid from %1. This computer's clock says %2.").arg(day(own.from), day(now));
    case Finding::CertificateWrongHost:
        return who + QLatin1Char(' ') +
               (own.names.isEmpty()
                    ? Words::tr("It contains no host name.")
                    : Words::tr("It is for %1.").arg(own.names.mid(0, 8).join(QStringLiteral(", ")).left(400)));
    default:
        return place.finding == Finding::CertificateBad ? Words::tr("%1 The check failed: %2.").arg(who, place.detail)
                                                        : who;
    }
}

struct Fault {
    QString title, next;
};

/// kubectl's errors come with their own advice.
QString kubectlAdvice() {
    return Words::tr("Follow the advice above, and test again.");
}

Fault faultOf(Finding finding) {
    switch (finding) {
    case Finding::None:
        break;
    case Finding::SettingsUnusable:
        return {Words::tr("These settings cannot be used"), Words::tr("Correct the setting named above.")};
    case Finding::ProxyUnreachable:
        return {Words::tr("No valid response from proxy"),
                Words::tr("Check its address and port, and that it is a SOCKS5 proxy. Your network or VPN may be "
                          "blocking access.")};
    case Finding::ProxyLoginRefused:
        return {Words::tr("The proxy refused the login"),
                Words::tr("Check the proxy's user and password. They are separate from the cluster's.")};
    case Finding::SshFailed:
        return {Words::tr("The SSH connection failed"),
                Words::tr("Connect with ssh in a terminal first: it must work without prompting. Confirm new hosts "
                          "there, and add keys with ssh-add.")};
    case Finding::KubectlMissing:
        return {Words::tr("kubectl is not installed"), kubectlAdvice()};
    case Finding::KubectlLoginFailed:
        return {Words::tr("kubectl is not logged in"), kubectlAdvice()};
    case Finding::KubectlFailed:
        return {Words::tr("kubectl cannot use this context"), kubectlAdvice()};
    case Finding::PodNotFound:
        return {Words::tr("No ready pod was found"), kubectlAdvice()};
    case Finding::PortForwardFailed:
        return {Words::tr("The port-forward failed"), kubectlAdvice()};
    case Finding::NameUnknown:
        return {Words::tr("Host name not found"), Words::tr("Check the spelling, and whether you need a VPN.")};
    case Finding::NameTimedOut:
        return {Words::tr("DNS server not responding"),
                Words::tr("Check this computer's network and VPN, then test again.")};
    case Finding::PortRefused:
        return {Words::tr("Connection refused"), Words::tr("Check the port, and that the broker is running.")};
    case Finding::PortTimedOut:
        return {Words::tr("No response"),
                Words::tr("A firewall may be blocking the connection, or you may need a VPN. Some services accept only "
                          "allowed IP addresses: check that yours is on the list.")};
    case Finding::PortUnreachable:
        return {Words::tr("Network unreachable"), Words::tr("Check this computer's network and VPN.")};
    case Finding::CertificateExpired:
        return {Words::tr("The server's certificate has expired"),
                Words::tr("The cluster's administrator must renew it. Your settings are correct.")};
    case Finding::CertificateNotYetValid:
        return {Words::tr("The server's certificate is not valid yet"),
                Words::tr("Check this computer's clock. If it is right, ask the cluster's administrator.")};
    case Finding::CertificateWrongHost:
        return {Words::tr("The certificate is for another host"),
                Words::tr("Connect with a host name from the certificate. Turn off the check only if you know why the "
                          "names differ.")};
    case Finding::CertificateUntrusted:
        return {Words::tr("The certificate is not from a trusted CA"),
                Words::tr("If this is the right server, add its CA certificate as Trusted CA. The cluster's "
                          "administrator has it.")};
    case Finding::CertificateBad:
        return {Words::tr("The server's certificate cannot be used"),
                Words::tr("Ask the cluster's administrator to fix it.")};
    case Finding::ClientCertificateWanted:
        return {Words::tr("The server rejected the client certificate"),
                Words::tr("It expects one from its own CA. Add the certificate and private key from the cluster's "
                          "administrator.")};
    case Finding::TlsNotSupported:
        return {Words::tr("This port does not speak TLS"),
                Words::tr("Use the broker's TLS port, or choose a security setting without TLS.")};
    case Finding::TlsRefused:
        return {Words::tr("The TLS handshake failed"),
                Words::tr("The reason is shown above. If the settings limit TLS versions, cipher suites, curves or "
                          "signature algorithms, the server must support one of each.")};
    case Finding::TlsWanted:
        return {Words::tr("This port requires TLS"), Words::tr("Choose a security setting with TLS.")};
    case Finding::NotKafka:
        return {Words::tr("This is not a Kafka server"),
                Words::tr("Check the port: another service is listening there.")};
    case Finding::ClosedAtOnce:
        return {Words::tr("The server closed the connection"),
                Words::tr("Usually the port expects TLS, or a proxy cannot reach its broker.")};
    case Finding::AnswerTimedOut:
        return {Words::tr("Connected, but no response"),
                Words::tr("The broker may be busy, or a proxy may be in the way. Test again in a moment.")};
    case Finding::MechanismNotTaken:
        return {Words::tr("The broker does not support this mechanism"),
                Words::tr("Choose one of the mechanisms it offers.")};
    case Finding::TokenNotGiven:
        return {Words::tr("Could not get an access token"),
                Words::tr(
                    "Check the token URL, client ID and secret, or the AWS profile. The brokers were not contacted.")};
    case Finding::TicketNotGiven:
        return {Words::tr("No Kerberos ticket"),
                Words::tr("Get one with kinit, or enter a keytab and its principal. The brokers were not contacted.")};
    case Finding::LoginRefused:
        return {Words::tr("The broker rejected the login"), Words::tr("Check the user, password and mechanism.")};
    case Finding::LoginWanted:
        return {Words::tr("The broker requires a login"),
                Words::tr("Choose a security setting with login, or a port without one.")};
    case Finding::NothingAdvertised:
        return {Words::tr("The cluster reports no brokers"),
                Words::tr("It may still be starting. Test again in a moment.")};
    case Finding::Other:
        return {Words::tr("Unexpected error"), Words::tr("The reason is shown above.")};
    }
    return {};
}

bool isSsh(const StepReport& report) {
    return report.detail.startsWith(QLatin1String("ssh://")) || report.finding == Finding::SshFailed;
}

QString titleOf(const StepReport& report, const QString& login) {
    switch (report.step) {
    case TestStep::Route:
        if (report.byKubectl)
            return Words::tr("Log in with kubectl");
        return isSsh(report) ? Words::tr("SSH tunnel") : Words::tr("Connect to proxy");
    case TestStep::Names:
        return report.byKubectl ? Words::tr("Find the pods") : Words::tr("Resolve host names");
    case TestStep::Ports:
        return report.byKubectl ? Words::tr("Forward ports with kubectl") : Words::tr("Connect to ports");
    case TestStep::Tls:
        return Words::tr("TLS and certificates");
    case TestStep::Versions:
        return Words::tr("Kafka protocol");
    case TestStep::Login:
        return login.isEmpty() ? Words::tr("Login") : Words::tr("Login with %1").arg(login);
    case TestStep::Addresses:
        return Words::tr("Connect to advertised addresses");
    }
    return {};
}

/// Before the fault, so that the step is named: "TLS: ...".
QString shortName(const StepReport& report) {
    if (report.byKubectl && report.step <= TestStep::Ports)
        return Words::tr("Kubernetes");
    switch (report.step) {
    case TestStep::Route:
        return isSsh(report) ? Words::tr("SSH") : Words::tr("Proxy");
    case TestStep::Names:
        return Words::tr("Name");
    case TestStep::Ports:
        return Words::tr("Port");
    case TestStep::Tls:
        return Words::tr("TLS");
    case TestStep::Versions:
        return Words::tr("Kafka");
    case TestStep::Login:
        return Words::tr("Login");
    case TestStep::Addresses:
        return Words::tr("Advertised address");
    }
    return {};
}

StepDescription failureOf(const StepReport& report, const QDateTime& now) {
    StepDescription words;
    const auto fault = faultOf(report.finding);
    words.title = QStringLiteral("%1: %2").arg(shortName(report), fault.title);
    QStringList lines;
    int more = 0;
    for (const auto& place : report.places) {
        if (place.finding == Finding::None)
            continue;
        if (lines.size() >= 6) {
            ++more;
            continue;
        }
        QString text =
            place.chain.isEmpty() || place.at != TestStep::Tls
                ? endpointName(place) + (place.detail.isEmpty() ? QString() : QStringLiteral(": ") + place.detail)
                : certificateSeen(place, now);
        if (report.step == TestStep::Addresses && place.finding != report.finding)
            text += QStringLiteral(" (%1)").arg(faultOf(place.finding).title);
        lines.append(text);
    }
    if (more > 0)
        lines.append(Words::tr("and %n more", nullptr, more));
    if (!report.detail.isEmpty())
        lines.append(report.detail);
    if (report.byLibrary)
        lines.append(Words::tr("This step was done by librdkafka."));
    words.seen = lines.join(QLatin1Char('\n'));
    words.next = fault.next;
    if (report.step == TestStep::Addresses)
        words.next =
            Words::tr("Clients connect to the addresses in advertised.listeners and must reach each of them. %1")
                .arg(fault.next);
    return words;
}

} // namespace

StepDescription describeStep(const StepReport& report, const QString& login, const QDateTime& now) {
    StepDescription words;
    words.title = titleOf(report, login);
    switch (report.state) {
    case StepState::Waiting:
        return words;
    case StepState::Running:
        words.seen = Words::tr("…");
        return words;
    case StepState::Stopped:
        words.seen = Words::tr("stopped");
        return words;
    case StepState::Failed:
        return failureOf(report, now);
    case StepState::NotNeeded:
        if (report.step == TestStep::Login)
            words.seen = Words::tr("Not needed: this connection has no login.");
        else if (report.step == TestStep::Names)
            words.seen = Words::tr("Resolved by the proxy or SSH host.");
        else if (report.byLibrary)
            words.seen = Words::tr("librdkafka checks them together with the login: %1").arg(report.detail);
        else
            words.seen = Words::tr("None: the connection is not encrypted.");
        return words;
    case StepState::Good:
    case StepState::Warned:
        break;
    }
    words.seen = report.step == TestStep::Route ? report.detail.section(QStringLiteral("://"), 1) : goodLines(report);
    if (report.step == TestStep::Route && report.byKubectl)
        if (const auto route = network::Route::parse(report.detail))
            words.seen = Words::tr("Context %1, namespace %2").arg(route->context, route->nameSpace);
    if (report.byLibrary) {
        words.seen += (words.seen.isEmpty() ? QString() : QStringLiteral("\n")) + Words::tr("Done by librdkafka.");
        words.next =
            Words::tr("Because %1, some features do not work with this connection: ACLs, users, quotas, transactions, "
                      "disks, feature levels, the quorum, moving partitions, electing leaders, share groups, streams "
                      "groups and restoring backups (samsa acl, user, quota, transaction, broker disks, broker "
                      "features, broker quorum, backup restore, and partition except for its list).")
                .arg(report.detail);
    }
    if (report.step == TestStep::Addresses) {
        QStringList foreign;
        for (const auto& place : report.places)
            if (place.foreign)
                foreign.append(endpointName(place));
        if (!foreign.isEmpty()) {
            words.seen +=
                QLatin1Char('\n') +
                Words::tr("Not among the servers you entered: %1").arg(foreign.mid(0, 3).join(QStringLiteral(", ")));
            if (foreign.size() > 3)
                words.seen +=
                    QLatin1Char('\n') + Words::tr("and %n more", nullptr, static_cast<int>(foreign.size()) - 3);
            words.next = Words::tr("Brokers tell clients where to connect, and your login is sent there. Make sure "
                                   "these addresses belong to this cluster.");
        }
    }
    if (const auto* fault = firstFault(report); fault != nullptr && report.state == StepState::Warned) {
        const auto text = faultOf(fault->finding);
        words.seen += (words.seen.isEmpty() ? QString() : QStringLiteral("\n")) +
                      (fault->chain.isEmpty() ? QStringLiteral("%1: %2").arg(endpointName(*fault), text.title)
                                              : certificateSeen(*fault, now));
        words.next = Words::tr("The test continues with the others. %1").arg(text.next);
    }
    return words;
}

StepDescription describeStepOf(const client::ClientConfig& config, const StepReport& report, const QString& login) {
    auto words = describeStep(report, login);
    if (report.state != StepState::Failed || report.finding != Finding::PortTimedOut)
        return words;
    if (const QString advice = timeoutAdvice(config); !advice.isEmpty())
        words.next = advice;
    return words;
}

QString certificateText(const PeerCertificate& one) {
    QStringList lines{Words::tr("Subject: %1").arg(one.subject), Words::tr("Issuer: %1").arg(one.issuer)};
    if (!one.names.isEmpty())
        lines.append(Words::tr("For: %1").arg(one.names.join(QStringLiteral(", "))));
    lines.append(Words::tr("From %1 until %2").arg(day(one.from), day(one.until)));
    lines.append(Words::tr("SHA-256: %1")
                     .arg(one.fingerprint.size() > 48
                              ? one.fingerprint.left(48) + QLatin1Char('\n') + one.fingerprint.mid(48)
                              : one.fingerprint));
    return lines.join(QLatin1Char('\n'));
}

QString ticketText(const QList<StepReport>& steps, const QString& servers, const QString& login) {
    QStringList lines{Words::tr("Kafka connection test, %1").arg(QDateTime::currentDateTimeUtc().toString(Qt::ISODate)),
                      Words::tr("Servers: %1").arg(servers), QString()};
    for (const auto& step : steps) {
        if (step.state == StepState::Waiting || (step.step == TestStep::Route && step.state == StepState::NotNeeded))
            continue;
        const auto words = describeStep(step, login);
        const QString mark = step.state == StepState::Failed   ? QStringLiteral("[x] ")
                             : step.state == StepState::Warned ? QStringLiteral("[!] ")
                                                               : QStringLiteral("[ok] ");
        lines.append(mark + words.title);
        for (const auto& line : words.seen.split(QLatin1Char('\n'), Qt::SkipEmptyParts))
            lines.append(QStringLiteral("     ") + line);
        for (const auto& place : step.places)
            if (place.finding != Finding::None && place.at == TestStep::Tls)
                for (const auto& certificate : place.chain)
                    for (const auto& line : certificateText(certificate).split(QLatin1Char('\n')))
                        lines.append(QStringLiteral("       ") + line);
    }
    return lines.join(QLatin1Char('\n')) + QLatin1Char('\n');
}

} // namespace models::connections
