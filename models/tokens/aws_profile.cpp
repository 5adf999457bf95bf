#include "models/tokens/aws_profile.h"

#include "embedded-broker/platform/desktop.h"
#include "models/base/file_text.h"

#include <QFile>
#include <QProcess>
#include <QRegularExpression>

namespace models::tokens {

QMap<QString, QString> awsSection(const QString& path, const QStringList& names) {
    constexpr qint64 kProfileBytesMax = 1 << 20;
    QFile file(path);
    QMap<QString, QString> found;
    if (!file.open(QIODevice::ReadOnly) || file.size() > kProfileBytesMax)
        return found;
    bool mine = false;
    QString parent; // The last setting that was not nested, if it had no value.
    for (const QString& raw : QString::fromUtf8(convertedIfMarked(file.read(kProfileBytesMax))).split(u'\n')) {
        const QString line = raw.trimmed();
        if (line.startsWith(u'[')) {
            mine = names.contains(line.mid(1, line.indexOf(u']') - 1).simplified());
            parent.clear();
            continue;
        }
        const auto equals = line.indexOf(u'=');
        if (!mine || equals <= 0 || line.startsWith(u'#') || line.startsWith(u';'))
            continue;
        const QString key = line.left(equals).trimmed().toLower(), value = line.mid(equals + 1).trimmed();
        if (raw.front().isSpace() && !parent.isEmpty()) {
            found.insert(parent + u'.' + key, value);
        } else if (!raw.startsWith(u' ')) {
            found.insert(key, value);
            parent = value.isEmpty() ? key : QString();
        }
    }
    return found;
}

QString AwsEnvironment::profile() const {
    const QString first = environment.value(QStringLiteral("AWS_PROFILE"));
    return first.isEmpty() ? environment.value(QStringLiteral("AWS_DEFAULT_PROFILE")) : first;
}

AwsProfile awsProfile(const QString& named, const AwsEnvironment& place) {
    const auto path = [&place](const char* variable, const char* file) {
        const QString given = place.environment.value(QLatin1String(variable));
        return given.isEmpty() ? QString(place.home + QLatin1String(file)) : given;
    };
    AwsProfile profile{named.isEmpty() ? place.profile() : named,
                       path("AWS_SHARED_CREDENTIALS_FILE", "/.aws/credentials"),
                       path("AWS_CONFIG_FILE", "/.aws/config")};
    if (profile.name.isEmpty())
        profile.name = QStringLiteral("default");
    profile.credentials = awsSection(profile.credentialsFile, {profile.name});
    profile.config = awsSection(profile.configFile, {QStringLiteral("profile ") + profile.name,
                                                     profile.name == u"default" ? profile.name : QString()});
    return profile;
}

QStringList shellWords(const QString& line) {
    if (platform::isWindows()) // There, backslashes are part of paths.
        return QProcess::splitCommand(line);
    static const QRegularExpression piece(QStringLiteral(R"re((\s+)|'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|(.))re"));
    static const QRegularExpression escaped(QStringLiteral(R"re(\\(["\\]))re"));
    QStringList words;
    bool isInWord = false;
    for (const auto& match : piece.globalMatch(line)) {
        const int kind = match.lastCapturedIndex();
        if (!std::exchange(isInWord, kind != 1) && isInWord)
            words.emplaceBack();
        if (isInWord)
            words.last() +=
                kind == 3 ? match.captured(3).replace(escaped, QStringLiteral("\\1")) : match.captured(kind);
    }
    return words;
}

} // namespace models::tokens
