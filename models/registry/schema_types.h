#pragma once
// What a schema registry holds, as values.

#include <QByteArray>
#include <QJsonObject>
#include <QList>
#include <QString>
#include <QStringList>

namespace models::registry {

struct SchemaReference {
    QString name; ///< as the schema calls it: a full name, a path that is imported
    QString subject;
    int version = 0;
    bool operator==(const SchemaReference&) const = default;
};

/// A schema that is to be registered.
struct SchemaDraft {
    QString type = QStringLiteral("AVRO"); ///< AVRO, PROTOBUF, JSON
    QByteArray text;
    QList<SchemaReference> references;
    QJsonObject contract{}; ///< its metadata and ruleSet, as the registry has them
    bool operator==(const SchemaDraft&) const = default;
};

struct SchemaVersion {
    QString subject;
    int version = 0;
    int id = 0;
    SchemaDraft schema;
    QString guid = {}; ///< Empty if the registry does not tell it.
    bool operator==(const SchemaVersion&) const = default;
};

/// How strictly new versions are compared with earlier ones, from the loosest.
inline const QStringList kLevels{
    QStringLiteral("NONE"),           QStringLiteral("BACKWARD"),           QStringLiteral("BACKWARD_TRANSITIVE"),
    QStringLiteral("FORWARD"),        QStringLiteral("FORWARD_TRANSITIVE"), QStringLiteral("FULL"),
    QStringLiteral("FULL_TRANSITIVE")};

/// The topic whose messages a subject is for, by the names that serializers give: "orders-value", "orders-key",
/// "orders-shop.Order". Empty: it has the name of a record alone, or of no topic that is there. `isTopic` is asked at
/// most once a '-'.
template <class IsTopic>
QString topicOfSubject(const QString& subject, IsTopic isTopic) {
    const QString plain = subject.startsWith(QLatin1String(":.")) ? subject.section(u':', 2) : subject;
    for (auto dash = plain.lastIndexOf(u'-'); dash > 0; dash = plain.lastIndexOf(u'-', dash - 1))
        if (isTopic(plain.left(dash)))
            return plain.left(dash);
    return {};
}

} // namespace models::registry
