#include "models/registry/schema_plans.h"

#include "models/operations/shell_text.h"
#include "models/registry/text.h"

#include <QUrl>
#include <algorithm>

namespace models::registry {

using namespace Qt::StringLiterals;

Result<SubjectClient*> registryOf(operations::Context& context, const QString& what) {
    auto* client = TRY(context.backend<SubjectClient>());
    if (!client->isNamed())
        return fail(ErrorCode::Unsupported, what, Text::tr("the connection has no schema registry"));
    return client;
}

QString versionText(int version) {
    return Text::tr("version %1").arg(version);
}

QString versionsText(QList<int> versions) {
    std::sort(versions.begin(), versions.end());
    QStringList parts;
    for (qsizetype i = 0; i < versions.size();) {
        qsizetype end = i;
        while (end + 1 < versions.size() && versions.at(end + 1) == versions.at(end) + 1)
            ++end;
        parts.append(end - i > 1 ? Text::tr("%1 to %2").arg(versions.at(i)).arg(versions.at(end))
                                 : QString::number(versions.at(i)));
        i = end - i > 1 ? end + 1 : i + 1;
    }
    return parts.join(u", "_s);
}

QString curlCommand(const SubjectClient& client, const char* method, const QString& path, const QByteArray& body) {
    QString line = u"curl -X %1 "_s.arg(QLatin1String(method));
    if (!body.isEmpty())
        line +=
            u"-H 'Content-Type: application/json' --data %1 "_s.arg(operations::shellQuoted(QString::fromUtf8(body)));
    return line + operations::shellQuoted(client.url() + path);
}

QString subjectPath(const QString& subject) {
    return QString::fromLatin1(QUrl::toPercentEncoding(subject));
}

QStringList versionTexts(const QList<int>& versions) {
    QStringList texts;
    for (const int version : versions)
        texts.append(QString::number(version));
    return texts;
}

Result<QList<int>> versionsOf(SubjectClient& client, const QString& subject, bool deletedToo) {
    auto versions = client.versions(subject, deletedToo);
    if (!versions && versions.error().code == ErrorCode::NotFound)
        return QList<int>();
    return versions;
}

QJsonArray versionsJson(const QList<int>& versions) {
    QJsonArray json;
    for (const int version : versions)
        json.append(version);
    return json;
}

QList<int> versionsInJson(const QJsonValue& json) {
    QList<int> versions;
    for (const auto& each : json.toArray())
        versions.append(each.toInt());
    return versions;
}

operations::Parameter subjectParameter() {
    return {.name = u"subject"_s,
            .help = Text::tr("The subject, such as orders-value."),
            .positional = true,
            .required = true,
            .completion = operations::Parameter::Names::Subjects};
}

operations::Parameter versionsParameter(const QString& help) {
    return {.name = u"versions"_s,
            .type = operations::Parameter::Type::Integer,
            .help = help,
            .positional = true,
            .repeated = true};
}

QList<int> versionsIn(const operations::Arguments& arguments) {
    auto versions = arguments.integers(u"versions"_s);
    std::ranges::sort(versions);
    versions.erase(std::unique(versions.begin(), versions.end()), versions.end());
    return versions;
}

} // namespace models::registry
