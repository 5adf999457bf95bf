#include "models/tokens/aws_profile.h"

#include "embedded-broker/platform/desktop.h"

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
    for (const QString& raw : QString::fromUtf8(file.read(kProfileBytesMax)).split(u'\n')) {
        const QString line = raw.trimmed();
        if (line.startsWith(u'['))
            mine = names.contains(line.mid(1, line.indexOf(u']') - 1).simplified());
        else if (const auto equals = line.indexOf(u'=');
                 mine && equals > 0 && !line.startsWith(u'#') && !line.startsWith(u';') && !raw.startsWith(u' '))
            found.insert(line.left(equals).trimmed().toLower(), line.mid(equals + 1).trimmed());
    }
    return found;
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
