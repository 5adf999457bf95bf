// The tree of a .proto file.
#include "models/protobuf/protobuf_editions.h"
#include "models/protobuf/protobuf_file.h"
#include "models/serdes/schema_tree.h"

#include <QHash>

namespace models::serdes {
namespace {

namespace pb = google::protobuf;
using namespace Qt::StringLiterals;

class ProtobufTreeBuilder {
public:
    explicit ProtobufTreeBuilder(const pb::FileDescriptor& file)
        : m_file(file) {}

    SchemaTree build() {
        m_tree.package = textOf(m_file.package());
        for (int i = 0; i < m_file.message_type_count(); ++i)
            m_tree.messages.append(messageType(*m_file.message_type(i)));
        m_tree.root = m_tree.messages.value(0, -1);
        while (!m_pending.isEmpty()) { // A queue, because chains of messages can be long.
            const auto* message = m_pending.takeFirst();
            QList<TreeField> fields;
            for (int i = 0; i < message->field_count(); ++i)
                fields.append(fieldOf(*message->field(i)));
            m_tree.types[m_known.value(message)].fields = fields;
        }
        return std::move(m_tree);
    }

private:
    static QString textOf(std::string_view utf8) { return QString::fromUtf8(QByteArrayView(utf8)); }

    /// Only a file's proto names its syntax in every release of libprotobuf.
    bool isProto2(const pb::FileDescriptor& file) {
        if (!m_isProto2.contains(&file)) {
            pb::FileDescriptorProto declared;
            file.CopyTo(&declared);
            m_isProto2.insert(&file, declared.syntax() != "proto3" && !protobuf::isLowered(file.options()));
        }
        return m_isProto2.value(&file);
    }

    template <class Descriptor>
    static QString commentOf(const Descriptor& descriptor) {
        pb::SourceLocation place;
        if (!descriptor.GetSourceLocation(&place))
            return {};
        return textOf(place.leading_comments + ' ' + place.trailing_comments).simplified();
    }

    template <class Descriptor>
    TreeType namedType(TreeType::Kind kind, const Descriptor& descriptor) const {
        const bool isImported = descriptor.file() != &m_file;
        return {.kind = kind,
                .name = textOf(descriptor.full_name()),
                .description = commentOf(descriptor),
                .reference = isImported ? textOf(descriptor.file()->name()) : QString()};
    }

    int add(const void* descriptor, TreeType type) {
        m_tree.types.append(std::move(type));
        return *m_known.insert(descriptor, static_cast<int>(m_tree.types.size()) - 1);
    }

    int messageType(const pb::Descriptor& message) {
        if (m_known.contains(&message))
            return m_known.value(&message);
        TreeType type = namedType(TreeType::Kind::Record, message);
        type.isMapEntry = message.options().map_entry();
        for (int i = 0; i < message.reserved_range_count(); ++i)
            type.reserved.append({message.reserved_range(i)->start, message.reserved_range(i)->end - 1});
        m_pending.append(&message);
        return add(&message, type);
    }

    int enumType(const pb::EnumDescriptor& values) {
        if (m_known.contains(&values))
            return m_known.value(&values);
        TreeType type = namedType(TreeType::Kind::Enum, values);
        type.isClosed = isProto2(*values.file());
        for (int i = 0; i < values.value_count(); ++i)
            type.symbols.append({textOf(values.value(i)->name()), values.value(i)->number()});
        return add(&values, type);
    }

    /// What a reader gets if a message does not have the field.
    static std::optional<QString> defaultOf(const pb::FieldDescriptor& field) {
        if (field.is_repeated())
            return field.is_map() ? u"{}"_s : u"[]"_s;
        if (field.is_required() || field.message_type() != nullptr)
            return std::nullopt;
        if (field.enum_type() != nullptr)
            return textOf(field.default_value_enum()->name());
        pb::FieldDescriptorProto declared;
        field.CopyTo(&declared);
        QString given = textOf(declared.default_value());
        if (field.cpp_type() == pb::FieldDescriptor::CPPTYPE_STRING)
            return u"\"%1\""_s.arg(given);
        if (!given.isEmpty())
            return given;
        return field.cpp_type() == pb::FieldDescriptor::CPPTYPE_BOOL ? u"false"_s : u"0"_s;
    }

    TreeField fieldOf(const pb::FieldDescriptor& field) {
        const auto features = protobuf::featuresOf(field);
        const auto* oneof = field.real_containing_oneof();
        const bool isScalar = field.message_type() == nullptr && !field.is_repeated();
        TreeField made{.name = textOf(field.name()),
                       .description = commentOf(field),
                       .defaultValue = defaultOf(field),
                       .isRequired = field.is_required(),
                       .number = field.number(),
                       .oneof = oneof != nullptr ? textOf(oneof->name()) : QString(),
                       .isRepeated = field.is_repeated(),
                       .isPacked = features.packed,
                       .isGroup = features.delimited,
                       .isOptional = isScalar && features.presence && oneof == nullptr && !field.is_required()};
        if (field.message_type() != nullptr)
            made.type = messageType(*field.message_type());
        else if (field.enum_type() != nullptr)
            made.type = enumType(*field.enum_type());
        else
            made.type = add(&field, {.name = textOf(field.type_name())});
        return made;
    }

    const pb::FileDescriptor& m_file;
    SchemaTree m_tree{.kind = SchemaKind::Protobuf};
    QHash<const void*, int> m_known;
    QHash<const pb::FileDescriptor*, bool> m_isProto2;
    QList<const pb::Descriptor*> m_pending; ///< Messages whose fields are still to be read.
};

} // namespace

Result<SchemaTree> protobufTree(const QByteArray& text, const QList<SchemaText>& references) {
    protobuf::Imports imports;
    for (const auto& reference : references)
        imports[reference.name.toStdString()] = reference.text.toStdString();
    const auto file = protobuf::ProtobufFile::parse(text.toStdString(), imports);
    if (!file)
        return fail(ErrorCode::Invalid, u"Protobuf"_s, QString::fromStdString(file.error()));
    return ProtobufTreeBuilder((*file)->descriptor()).build();
}

} // namespace models::serdes
