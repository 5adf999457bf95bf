#include "models/tokens/aws_credentials.h"

#include "embedded-broker/platform/desktop.h"
#include "models/base/reason.h"
#include "models/tokens/aws_profile.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QProcessEnvironment>
#include <QRegularExpression>
#include <QStandardPaths>
#include <algorithm>

namespace models::tokens {
namespace {

constexpr qint64 kOutputBytesMax = 256 << 10;
constexpr qsizetype kErrorBytesMax = 4096;
constexpr int kWaitMs = 50; ///< so soon a cancelled wait ends

QString what() {
    return Attempt::tr("AWS credentials");
}

AwsCredentials keysOf(const QMap<QString, QString>& from) {
    return {from.value(QStringLiteral("aws_access_key_id")), from.value(QStringLiteral("aws_secret_access_key")), from.value(QStringLiteral("aws_session_token")), {}};
}

bool whole(const AwsCredentials& keys) { return !keys.keyId.isEmpty() && !keys.secret.isEmpty(); }

/// What a credential process prints (AWS CLI user guide, "Sourcing credentials with an external process").
Result<AwsCredentials> printedBy(const QString& program, const QStringList& arguments, const WaitLimit& patience) {
    QProcess process;
    process.setStandardInputFile(QProcess::nullDevice());
    process.start(program, arguments, QIODevice::ReadOnly);
    if (!process.waitForStarted())
        return fail(ErrorCode::NotFound, what(),
                    Reason::tr("could not start %1: %2").arg(program, process.errorString()));
    QByteArray output, complaint;
    for (;;) {
        if (!process.waitForReadyRead(kWaitMs)) // false at once where it has closed its output and goes on
            process.waitForFinished(kWaitMs);
        output += process.readAllStandardOutput();
        complaint = (complaint + process.readAllStandardError()).left(kErrorBytesMax);
        if (process.state() == QProcess::NotRunning)
            break;
        const bool unwished = cancelled(patience);
        const bool late = std::chrono::steady_clock::now() >= patience.deadline;
        if (unwished || late || output.size() > kOutputBytesMax) {
            process.kill();
            process.waitForFinished();
            return fail(unwished ? ErrorCode::Cancelled
                        : late   ? ErrorCode::TimedOut
                                 : ErrorCode::Corrupt,
                        what(),
                        unwished ? Reason::tr("cancelled")
                        : late   ? Reason::tr("%1 did not finish in time").arg(program)
                                 : Reason::tr("%1 produced too much output").arg(program));
        }
    }
    if (process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0)
        return fail(ErrorCode::AuthenticationFailed, what(), QString::fromUtf8(complaint).simplified().left(400));
    const auto printed = QJsonDocument::fromJson(output).object();
    const auto text = [&printed](const char* name) { return printed[QLatin1String(name)].toString(); };
    AwsCredentials keys{text("AccessKeyId"), text("SecretAccessKey"), text("SessionToken"), QDateTime::fromString(text("Expiration"), Qt::ISODate).toUTC()};
    if (!whole(keys))
        return fail(ErrorCode::Corrupt, what(), Reason::tr("%1 printed no credentials").arg(program));
    return keys;
}

} // namespace

AwsEnvironment AwsEnvironment::here() {
    AwsEnvironment place;
    const auto environment = QProcessEnvironment::systemEnvironment();
    for (const QString& name : environment.keys())
        if (name.startsWith(QLatin1String("AWS_")))
            place.environment.insert(name, environment.value(name));
    place.home = QDir::homePath();
    return place;
}

Result<AwsCredentials> awsCredentials(const QString& named, const AwsEnvironment& place, const WaitLimit& patience) {
    const auto variable = [&place](const char* name) { return place.environment.value(QLatin1String(name)); };
    if (named.isEmpty())
        if (AwsCredentials keys{variable("AWS_ACCESS_KEY_ID"), variable("AWS_SECRET_ACCESS_KEY"), variable("AWS_SESSION_TOKEN"), {}}; whole(keys))
            return keys;
    const auto [profile, credentials, config, own, settings] = awsProfile(named, place);
    // A role is taken with keys, and single sign-on gives others: then the profile's own are not what is meant.
    bool indirect = named.isEmpty() && !variable("AWS_WEB_IDENTITY_TOKEN_FILE").isEmpty();
    for (const auto& name : {QStringLiteral("role_arn"), QStringLiteral("sso_session"), QStringLiteral("sso_start_url")})
        indirect = indirect || own.contains(name) || settings.contains(name);
    if (!indirect) {
        if (auto keys = keysOf(own); whole(keys))
            return keys;
        for (const auto* one : {&own, &settings})
            if (auto command = shellWords(one->value(QStringLiteral("credential_process"))); !command.isEmpty()) {
                const QString program = command.takeFirst();
                return printedBy(program, command, patience);
            }
        if (auto keys = keysOf(settings); whole(keys))
            return keys;
    }
    if (const QString tool = QStandardPaths::findExecutable(QStringLiteral("aws")); !tool.isEmpty()) {
        // On Windows the tool may be a batch file, and cmd.exe would run what follows one of these.
        static const QRegularExpression unsafe(QStringLiteral("[&|<>^%\"()!\r\n]"));
        if (platform::isWindows() && named.contains(unsafe))
            return fail(ErrorCode::Invalid, what(), Reason::tr("this is not a valid name for a profile"));
        // A profile that is named has to exist; without a name the tool also asks the container or the instance.
        QStringList arguments{QStringLiteral("configure"), QStringLiteral("export-credentials"), QStringLiteral("--format"), QStringLiteral("process")};
        if (!named.isEmpty())
            arguments << QStringLiteral("--profile") << named;
        return printedBy(tool, arguments, patience);
    }
    return fail(
        ErrorCode::NotFound, what(),
        settings.isEmpty() && !indirect
            ? Reason::tr("the environment has no AWS_ACCESS_KEY_ID, and %1 has no profile %2").arg(credentials, profile)
            : Reason::tr("the profile %1 has no keys of its own, and the AWS command line tool, which "
                         "could fetch them, is not installed")
                  .arg(profile));
}

} // namespace models::tokens
