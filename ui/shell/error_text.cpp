#include "ui/shell/error_text.h"

#include "embedded-broker/platform/socket.h"
#include "embedded-broker/platform/system.h"
#include "models/base/flag_hints.h"
#include "models/base/reason.h"

#include <QCoreApplication>
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <initializer_list>

namespace ui::shell {

namespace {

/// What to do about a broker that is not reached depends on how far the way there went.
QString adviceUnreachable(const QString& why) {
    // The system words its own reasons in the language of the locale.
    const auto says = [&why](std::initializer_list<const char*> words, std::initializer_list<const char*> system) {
        const auto isMentioned = [&why](const char* one) { return models::Reason::mentions(why, QLatin1String(one)); };
        const auto isQuoted = [&why](const char* one) { return why.contains(QString::fromLocal8Bit(one)); };
        return std::ranges::any_of(words, isMentioned) || std::ranges::any_of(system, isQuoted);
    };
    if (says({"failed to resolve", "not known", "no address associated", "name resolution"}, {}) ||
        platform::quotesLookupProblem(why.toLocal8Bit().toStdString()))
        return QCoreApplication::translate(
            "ErrorText",
            "The host name cannot be resolved. Check the spelling, and whether you need a VPN. Samsa keeps trying.");
    if (says({"refused"}, {platform::errorText(ECONNREFUSED)}))
        return QCoreApplication::translate(
            "ErrorText",
            "The connection was refused. Check the port, and that the broker is running. Samsa keeps trying.");
    if (says({"timed out", "timeout", "no route", "unreachable"},
             {platform::errorText(ETIMEDOUT), platform::errorText(EHOSTUNREACH), platform::errorText(ENETUNREACH)}))
        return QCoreApplication::translate(
            "ErrorText", "There is no response. The cause is usually a firewall or a missing VPN. Samsa keeps trying.");
    if (says({"disconnected", "closed the connection", "reset by peer"}, {platform::errorText(ECONNRESET)}))
        return QCoreApplication::translate("ErrorText", "The broker closed the connection. Usually the port expects "
                                                        "TLS, or a proxy cannot reach its broker. Samsa keeps trying.");
    return QCoreApplication::translate("ErrorText",
                                       "Check the address, and that the cluster is running. Samsa keeps trying.");
}

/// A proxy or an ssh on the way is called by its name (models/network/route.h), and is no matter of the cluster.
bool isRouteError(const models::Error& error) {
    const auto named = [](const QString& text) {
        return text.startsWith(QLatin1String("ssh ")) || text.startsWith(QLatin1String("the SOCKS5 proxy "));
    };
    return named(models::Reason::inEnglish(error.what)) || named(models::Reason::inEnglish(error.why));
}

} // namespace

ErrorText errorText(const models::Error& error) {
    using models::ErrorCode;
    ErrorText text;
    text.reason = whatFailed(error);
    if (isRouteError(error) && error.code != ErrorCode::Cancelled) {
        text.title = QCoreApplication::translate("ErrorText", "The route to the cluster is blocked");
        text.nextStep = QCoreApplication::translate(
            "ErrorText",
            "This error came from the SSH host or proxy, not the cluster. Open the connection and test it.");
        return text;
    }
    // Samsa's own refusals say what is wrong, and stock advice would often contradict them.
    const bool isFromBroker = error.kafkaCode != 0;
    switch (error.code) {
    case ErrorCode::Unreachable:
        text.title = QCoreApplication::translate("ErrorText", "No broker reachable");
        text.nextStep = adviceUnreachable(error.why);
        break;
    case ErrorCode::TimedOut:
        text.title = QCoreApplication::translate("ErrorText", "Request timed out");
        text.nextStep = QCoreApplication::translate(
            "ErrorText",
            "The cluster is slow or busy. Try again in a moment, and check Overview for an unresponsive broker.");
        break;
    case ErrorCode::AuthenticationFailed:
        text.title = QCoreApplication::translate("ErrorText", "Login failed");
        text.nextStep = QCoreApplication::translate(
            "ErrorText", "Check the user name, password and mechanism in the connection's settings.");
        break;
    case ErrorCode::NotAuthorized:
        text.title = QCoreApplication::translate("ErrorText", "Not authorized");
        text.nextStep = QCoreApplication::translate(
            "ErrorText", "Ask your administrator for permission, or connect as another user.");
        break;
    case ErrorCode::TlsFailed:
        text.title = QCoreApplication::translate("ErrorText", "No secure connection");
        text.nextStep = QCoreApplication::translate("ErrorText", "Check the CA certificate and the host name in the connection's settings.");
        break;
    case ErrorCode::NotFound:
        text.title = QCoreApplication::translate("ErrorText", "Not found");
        if (isFromBroker)
            text.nextStep = QCoreApplication::translate("ErrorText", "It may have been deleted. Refresh the list.");
        break;
    case ErrorCode::AlreadyExists:
        text.title = QCoreApplication::translate("ErrorText", "Already exists");
        if (isFromBroker)
            text.nextStep = QCoreApplication::translate("ErrorText", "Choose another name.");
        break;
    case ErrorCode::Invalid:
        text.title = QCoreApplication::translate("ErrorText", "Invalid value");
        if (isFromBroker)
            text.nextStep = QCoreApplication::translate("ErrorText", "Correct the value and try again.");
        break;
    case ErrorCode::Refused:
        text.title = QCoreApplication::translate("ErrorText", "Rejected by the cluster");
        if (isFromBroker)
            text.nextStep =
                QCoreApplication::translate("ErrorText", "The cluster's state or policy does not allow this now.");
        break;
    case ErrorCode::ReadOnly:
        text.title = QCoreApplication::translate("ErrorText", "This connection is read-only");
        text.nextStep =
            QCoreApplication::translate("ErrorText", "Nothing was sent. Unlock the cluster to make changes.");
        break;
    case ErrorCode::ChangedMeanwhile:
        text.title = QCoreApplication::translate("ErrorText", "Changed in the meantime");
        text.nextStep = QCoreApplication::translate("ErrorText", "Nothing was changed.");
        break;
    case ErrorCode::Unsupported:
        text.title = QCoreApplication::translate("ErrorText", "Not supported by this cluster");
        if (isFromBroker)
            text.nextStep = QCoreApplication::translate("ErrorText", "Its Kafka version does not have this feature.");
        break;
    case ErrorCode::Cancelled:
        text.title = QCoreApplication::translate("ErrorText", "Cancelled");
        break;
    case ErrorCode::Busy:
        text.title = QCoreApplication::translate("ErrorText", "Busy");
        text.nextStep =
            QCoreApplication::translate("ErrorText", "Wait until the running operation has finished, then try again.");
        break;
    case ErrorCode::Locked:
        text.title = QCoreApplication::translate("ErrorText", "Password locked");
        text.nextStep = QCoreApplication::translate("ErrorText",
                                                    "Unlock the vault or keychain. Samsa then connects automatically.");
        break;
    case ErrorCode::Storage:
        text.title = QCoreApplication::translate("ErrorText", "Cannot use Samsa's files");
        text.nextStep =
            QCoreApplication::translate("ErrorText", "Check the free space and permissions of Samsa's folder.");
        break;
    case ErrorCode::Corrupt:
        text.title = QCoreApplication::translate("ErrorText", "Corrupt data");
        text.nextStep = QCoreApplication::translate("ErrorText", "Check the raw bytes.");
        break;
    case ErrorCode::NothingToDo:
        text.title = QCoreApplication::translate("ErrorText", "Nothing to change");
        break;
    case ErrorCode::Internal:
        text.title = QCoreApplication::translate("ErrorText", "Internal error");
        text.nextStep =
            QCoreApplication::translate("ErrorText", "Try again. If it happens again, report it with this text.");
        break;
    }
    return text;
}

QString whatFailed(const models::Error& error) {
    QString why = models::withoutFlagHints(error.why);
    if (error.what.isEmpty() || error.what.startsWith(u"--")) // The window has no options.
        return why;
    QString what = error.what;
    // A phrase starts with a capital, but a name or an address stays as it is.
    const qsizetype space = what.indexOf(u' ');
    if (space > 0 && std::all_of(what.cbegin(), what.cbegin() + space, [](QChar c) { return c.isLetter(); }))
        what[0] = what[0].toUpper();
    return why.isEmpty() ? what : QCoreApplication::translate("ErrorText", "%1: %2").arg(what, why);
}

QString nextStep(const models::Error& error) { return errorText(error).nextStep; }

QString failureSentence(const models::Error& error) {
    const QString next = nextStep(error);
    QString what = whatFailed(error);
    if (!what.isEmpty() && !QStringLiteral(".!?:…。！？：").contains(what.back()))
        what = QCoreApplication::translate("ErrorText", "%1.").arg(what);
    return next.isEmpty() ? what : QCoreApplication::translate("ErrorText", "%1 %2", "two sentences").arg(what, next);
}

} // namespace ui::shell
