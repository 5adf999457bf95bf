#include "models/base/file_text.h"
#include "models/serdes/schema.h"

#include "models/serdes/text.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QSet>

namespace models::serdes {
namespace {

constexpr qint64 kBytesMax = 16 << 20;
constexpr int kSchemaFilesMax = 1000;
constexpr int kFoldersUp = 10;

Result<QByteArray> bytesOf(const QString& path) {
    QFile file(path);
    if (!QFileInfo(path).isFile())
        return fail(ErrorCode::NotFound, path, Text::tr("there is no such file"));
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::Storage, path, file.errorString());
    const QByteArray bytes = file.read(kBytesMax + 1);
    if (bytes.size() > kBytesMax)
        return fail(ErrorCode::Invalid, path, Text::tr("the schema is larger than 16 MB"));
    return convertedIfMarked(bytes); // A descriptor set is binary.
}

/// All that a .proto file imports, as far as it is beside it or in the folders above.
QList<SchemaText> importsOf(const QByteArray& text, const QDir& folder) {
    static const QRegularExpression import(QStringLiteral("^\\s*import\\s+(?:public\\s+|weak\\s+)?\"([^\"]+)\"\\s*;"),
                                           QRegularExpression::MultilineOption);
    QList<SchemaText> found;
    QSet<QString> seen;
    QList<QByteArray> todo{text};
    while (!todo.isEmpty() && found.size() < kSchemaFilesMax) {
        for (const auto& match : import.globalMatch(QString::fromUtf8(todo.takeFirst()))) {
            const QString path = match.captured(1);
            if (seen.contains(path) || QDir::isAbsolutePath(path) || path.contains(QLatin1String("..")))
                continue;
            seen.insert(path);
            QDir place = folder;
            for (int up = 0; up < kFoldersUp; ++up) {
                if (place.exists(path)) {
                    if (const auto bytes = bytesOf(place.filePath(path))) {
                        found.append({path, *bytes});
                        todo.append(*bytes);
                    }
                    break;
                }
                if (!place.cdUp())
                    break;
            }
        }
    }
    return found;
}

/// If the file or an import uses Any, the other files in its folder are read too: an Any may hold their types.
Result<std::shared_ptr<Schema>> protobufFile(const QByteArray& text, const QFileInfo& file, const QString& message) {
    QList<SchemaText> texts = importsOf(text, file.dir());
    const auto usesAny = [](const QByteArray& each) { return each.contains("google/protobuf/any.proto"); };
    if (usesAny(text) || std::ranges::any_of(texts, usesAny, &SchemaText::text))
        for (const auto& other : file.dir().entryInfoList({QStringLiteral("*.proto")}, QDir::Files, QDir::Name)) {
            if (texts.size() >= kSchemaFilesMax || other == file)
                continue;
            if (const auto bytes = bytesOf(other.filePath()))
                texts << SchemaText{other.fileName(), *bytes} << importsOf(*bytes, file.dir());
        }
    return parseProtobuf({file.fileName(), text}, texts, message);
}

/// A record whose types stand in files of their own, as build tools keep them.
Result<std::shared_ptr<Schema>> avroFile(const QByteArray& text, const QFileInfo& file) {
    auto alone = parseAvro(text);
    if (alone)
        return alone;
    QList<SchemaText> others;
    for (const auto& other : file.dir().entryInfoList({QStringLiteral("*.avsc")}, QDir::Files, QDir::Name)) {
        if (others.size() >= kSchemaFilesMax || other == file)
            continue;
        if (const auto bytes = bytesOf(other.filePath()))
            others.append({other.fileName(), *bytes});
    }
    return others.isEmpty() ? alone : parseAvro(text, others);
}

bool isAvro(const QByteArray& text) {
    const auto document = QJsonDocument::fromJson(text);
    if (!document.isObject())
        return true; // a union, or a type's bare name
    const auto object = document.object();
    if (object.contains(QLatin1String("$schema")) || object.contains(QLatin1String("properties")) ||
        object.contains(QLatin1String("$ref")))
        return false;
    static const QStringList json{QStringLiteral("object"), QStringLiteral("number"), QStringLiteral("integer")};
    return object.contains(QLatin1String("type")) && !json.contains(object.value(QLatin1String("type")).toString());
}

} // namespace

Result<std::shared_ptr<Schema>> readSchemaFile(const QString& path, const QString& message) {
    const auto bytes = TRY(bytesOf(path));
    const QFileInfo file(path);
    const QString suffix = file.suffix().toLower();
    const char first = bytes.trimmed().isEmpty() ? '\0' : bytes.trimmed().front();
    if (suffix == QLatin1String("avsc"))
        return avroFile(bytes, file);
    if (suffix == QLatin1String("proto"))
        return protobufFile(bytes, file, message);
    if (first == '{' || first == '[' || first == '"') {
        if (isAvro(bytes))
            return avroFile(bytes, file);
        return jsonSchema(bytes);
    }
    return parseDescriptorSet(bytes, message);
}

} // namespace models::serdes
