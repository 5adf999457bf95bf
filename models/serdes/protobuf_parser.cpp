// Links .proto files by libprotobuf; what is needed of the result is copied.
#include "models/base/reason.h"
#include "models/protobuf/protobuf_editions.h"
#include "models/protobuf/protobuf_text.h"
#include "models/protobuf/well_known.h"
#include "models/serdes/connect_types.h"
#include "models/serdes/protobuf_schema.h"
#include "models/serdes/text.h"

#include <QSet>
#include <algorithm>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>
#include <set>

namespace models::serdes {
namespace {

namespace pb = google::protobuf;
using namespace models::protobuf;

constexpr qsizetype kTextMax = 16 << 20;
constexpr int kNestingMax = 100;
constexpr int kFilesMax = 2000;

/// Options say nothing about bytes, except these two; and custom ones need imports that are often missing.
template <class Options>
void keepOnly(Options* options, std::initializer_list<const char*> names) {
    pb::RepeatedPtrField<pb::UninterpretedOption> kept;
    for (const auto& option : options->uninterpreted_option())
        if (option.name_size() == 1 && !option.name(0).is_extension() &&
            std::any_of(names.begin(), names.end(),
                        [&option](const char* name) { return option.name(0).name_part() == name; }))
            *kept.Add() = option;
    options->mutable_uninterpreted_option()->Swap(&kept);
}

void strip(pb::EnumDescriptorProto& type) {
    if (type.has_options())
        keepOnly(type.mutable_options(), {"allow_alias"});
    for (auto& value : *type.mutable_value())
        value.clear_options();
}

void strip(pb::FieldDescriptorProto& field) {
    if (field.has_options())
        keepOnly(field.mutable_options(), {"packed"});
}

void strip(pb::DescriptorProto& type) { // as deep as the text's braces, which are counted before
    if (type.has_options())
        keepOnly(type.mutable_options(), {"message_set_wire_format"});
    for (auto& field : *type.mutable_field())
        strip(field);
    for (auto& extension : *type.mutable_extension())
        strip(extension);
    for (auto& range : *type.mutable_extension_range())
        range.clear_options();
    for (auto& oneof : *type.mutable_oneof_decl())
        oneof.clear_options();
    for (auto& inner : *type.mutable_nested_type())
        strip(inner);
    for (auto& inner : *type.mutable_enum_type())
        strip(inner);
}

void strip(pb::FileDescriptorProto& file) {
    const bool lowered = isLowered(file.options());
    file.clear_options();
    if (lowered)
        markLowered(file);
    file.clear_service();
    file.clear_source_code_info();
    for (auto& type : *file.mutable_message_type())
        strip(type);
    for (auto& type : *file.mutable_enum_type())
        strip(type);
    for (auto& extension : *file.mutable_extension())
        strip(extension);
}

QString translatedComplaint(const Complaint& complaint) {
    const QString text = Text::tr(complaint.text.c_str());
    return complaint.line > 0 ? Text::tr("line %1: %2").arg(complaint.line).arg(text) : text;
}

std::expected<pb::FileDescriptorProto, QString> parseFile(const SchemaText& source) {
    auto file = parseProtobufText({source.text.constData(), static_cast<std::size_t>(source.text.size())});
    if (!file)
        return std::unexpected(translatedComplaint(file.error()));
    file->set_name(source.name.toStdString());
    strip(*file);
    return std::move(*file);
}

/// Files by name, linked on demand: what a file imports comes first.
class Linker {
public:
    Linker() { m_pool.AllowUnknownDependencies(); }
    void add(const std::string& name, pb::FileDescriptorProto file) { m_files.insert_or_assign(name, std::move(file)); }
    void addText(const SchemaText& text) { m_texts.insert(text.name, text); }

    const pb::FileDescriptor* link(const std::string& name, int depth = 0) {
        if (const auto* known = m_pool.FindFileByName(name))
            return known;
        if (depth > kNestingMax || ++m_count > kFilesMax || m_under.contains(name))
            return nullptr;
        if (!m_files.contains(name) && !fetch(name)) {
            missing.append(QString::fromStdString(name));
            return nullptr;
        }
        m_under.insert(name);
        const auto& file = m_files.at(name);
        for (const auto& import : file.dependency())
            link(import, depth + 1);
        const auto* linked = buildProtobufFile(m_pool, file, &complaint);
        m_under.erase(name);
        return linked;
    }
    /// An envelope does not import what its Any holds. So if there is an Any, this links the remaining texts, and
    /// skips those that are faulty or define a type again.
    QList<const pb::FileDescriptor*> linkTypesForAny() {
        QList<const pb::FileDescriptor*> linked;
        if (m_pool.FindMessageTypeByName("google.protobuf.Any") == nullptr)
            return linked;
        const QStringList missingImports = missing;
        for (const auto& name : m_texts.keys())
            if (const auto* file = link(name.toStdString()))
                linked.append(file);
        missing = missingImports;
        return linked;
    }
    QStringList missing;
    FirstErrorCollector complaint;

private:
    bool fetch(const std::string& name) {
        const QString path = QString::fromStdString(name);
        // Registries do not hold Google's own types, and have some others under another path than the one imported.
        if (const auto* known = pb::DescriptorPool::generated_pool()->FindFileByName(name);
            known != nullptr && !m_texts.contains(path)) {
            pb::FileDescriptorProto file;
            known->CopyTo(&file);
            strip(file);
            m_files.emplace(name, std::move(file));
            return true;
        }
        auto text = m_texts.constFind(path);
        for (auto it = m_texts.constBegin(); text == m_texts.constEnd() && it != m_texts.constEnd(); ++it)
            if (path.endsWith(u'/' + it.key()) || it.key().endsWith(u'/' + path))
                text = it;
        const QByteArray wellKnown =
            text == m_texts.constEnd() ? QByteArray::fromStdString(wellKnownProto(name)) : QByteArray();
        if (text == m_texts.constEnd() && wellKnown.isEmpty())
            return false;
        auto file = parseFile({path, wellKnown.isEmpty() ? text->text : wellKnown});
        if (!file) {
            if (complaint.text.empty())
                complaint.text = QStringLiteral("%1: %2").arg(path, file.error()).toStdString();
            return false;
        }
        m_files.emplace(name, std::move(*file));
        return true;
    }
    pb::DescriptorPool m_pool;
    std::map<std::string, pb::FileDescriptorProto> m_files;
    QMap<QString, SchemaText> m_texts;
    std::set<std::string> m_under; ///< being linked: a circle ends here
    int m_count = 0;
};

/// Copies descriptors.
class Copier {
public:
    ProtobufTypes types;

    int message(const pb::Descriptor* from) {
        if (const auto it = m_messages.find(from); it != m_messages.end())
            return it->second;
        const int index = static_cast<int>(types.messages.size());
        types.messages.emplace_back();
        m_messages.emplace(from, index);
        m_todo.push_back(from);
        return index;
    }
    /// Fills in what was named; a queue and not a recursion, for chains of types are long.
    void finish() {
        for (std::size_t i = 0; i < m_todo.size(); ++i) {
            ProtobufMessage made = copy(m_todo[i]);
            types.byName.emplace(made.name, m_messages.at(m_todo[i]));
            types.messages[static_cast<std::size_t>(m_messages.at(m_todo[i]))] = std::move(made);
        }
    }
    void indexes(const pb::Descriptor* type, std::vector<int> plain, std::vector<int> all) {
        types.byAllIndexes.emplace(all, message(type));
        const bool entry = type->options().map_entry();
        if (!entry && !plain.empty())
            types.byIndexes.emplace(plain, message(type));
        m_own.push_back(type);
        int position = 0;
        for (int i = 0; i < type->nested_type_count(); ++i) {
            auto innerAll = all;
            innerAll.push_back(i);
            auto innerPlain = plain;
            const bool isEntry = type->nested_type(i)->options().map_entry();
            if (!isEntry)
                innerPlain.push_back(position++);
            indexes(type->nested_type(i), isEntry ? std::vector<int>() : innerPlain, innerAll);
        }
    }
    void sortOwn() {
        std::sort(m_own.begin(), m_own.end(),
                  [](const auto* a, const auto* b) { return a->full_name() < b->full_name(); });
        for (const auto* type : m_own)
            types.sorted.push_back(message(type));
    }

private:
    using Type = ProtobufField::Type;
    using Shape = ProtobufMessage::Shape;

    static Shape shapeOf(const pb::Descriptor* from) {
        static const std::map<std::string, Shape, std::less<>> known{{"google.protobuf.Timestamp", Shape::Timestamp},
                                                                     {"google.protobuf.Duration", Shape::Duration},
                                                                     {"google.protobuf.Any", Shape::Any},
                                                                     {"google.protobuf.Struct", Shape::Transparent},
                                                                     {"google.protobuf.Value", Shape::Transparent},
                                                                     {"google.protobuf.ListValue", Shape::Transparent},
                                                                     {"confluent.type.Decimal", Shape::Decimal}};
        if (from->is_placeholder())
            return Shape::Unknown;
        if (const auto it = known.find(from->full_name()); it != known.end())
            return it->second;
        return from->file()->name() == "google/protobuf/wrappers.proto" ? Shape::Transparent : Shape::Plain;
    }
    static bool isVariableDecimal(const pb::Descriptor* from) {
        const auto hasField = [from](const char* name, pb::FieldDescriptor::Type type) {
            const auto* field = from->FindFieldByName(name);
            return field != nullptr && field->type() == type && !field->is_repeated();
        };
        return from->name() == kVariableScaleDecimal.shortName() && from->field_count() == 2 &&
               hasField("scale", pb::FieldDescriptor::TYPE_INT32) && hasField("value", pb::FieldDescriptor::TYPE_BYTES);
    }
    ProtobufMessage copy(const pb::Descriptor* from) {
        ProtobufMessage made;
        made.name = from->full_name();
        made.shape = shapeOf(from);
        if (isVariableDecimal(from)) {
            made.shape = Shape::Decimal;
            made.unscaledNumber = from->FindFieldByName("value")->number();
            made.scaleNumber = from->FindFieldByName("scale")->number();
        }
        made.oneofs = from->oneof_decl_count();
        for (int i = 0; i < from->field_count(); ++i)
            made.fields.push_back(copy(from->field(i)));
        std::vector<const pb::FieldDescriptor*> extensions;
        from->file()->pool()->FindAllExtensions(from, &extensions);
        for (const auto* extension : extensions) {
            made.fields.push_back(copy(extension));
            made.fields.back().name = '[' + std::string(extension->full_name()) + ']';
        }
        for (std::size_t i = 0; i < made.fields.size(); ++i)
            made.byNumber.emplace_back(made.fields[i].number, static_cast<int>(i));
        std::sort(made.byNumber.begin(), made.byNumber.end());
        return made;
    }
    int enumeration(const pb::EnumDescriptor* from) {
        const auto [it, fresh] = m_enums.emplace(from, static_cast<int>(types.enums.size()));
        if (fresh) {
            ProtobufEnum made;
            for (int i = 0; i < from->value_count(); ++i)
                made.names.emplace(from->value(i)->number(), from->value(i)->name());
            types.enums.push_back(std::move(made));
        }
        return it->second;
    }
    ProtobufField copy(const pb::FieldDescriptor* from) {
        using From = pb::FieldDescriptor;
        ProtobufField made;
        made.number = from->number();
        made.name = from->name();
        made.jsonName = from->json_name();
        made.label = from->type_name();
        made.repeated = from->is_repeated();
        const auto features = featuresOf(*from);
        made.packed = features.packed;
        made.map = from->is_map();
        made.required = from->is_required();
        made.presence = features.presence;
        made.oneof =
            from->containing_oneof() != nullptr && !from->is_extension() ? from->containing_oneof()->index() : -1;
        made.isInt32 =
            from->type() == From::TYPE_INT32 || from->type() == From::TYPE_UINT32 || from->type() == From::TYPE_SINT32;
        switch (from->type()) {
        case From::TYPE_DOUBLE:
            made.type = Type::Double;
            break;
        case From::TYPE_FLOAT:
            made.type = Type::Float;
            break;
        case From::TYPE_INT64:
        case From::TYPE_INT32:
            made.type = Type::Int;
            break;
        case From::TYPE_UINT64:
        case From::TYPE_UINT32:
            made.type = Type::Uint;
            break;
        case From::TYPE_SINT32:
        case From::TYPE_SINT64:
            made.type = Type::Sint;
            break;
        case From::TYPE_FIXED32:
            made.type = Type::Fixed32;
            break;
        case From::TYPE_FIXED64:
            made.type = Type::Fixed64;
            break;
        case From::TYPE_SFIXED32:
            made.type = Type::Sfixed32;
            break;
        case From::TYPE_SFIXED64:
            made.type = Type::Sfixed64;
            break;
        case From::TYPE_BOOL:
            made.type = Type::Bool;
            break;
        case From::TYPE_STRING:
            made.type = Type::String;
            break;
        case From::TYPE_BYTES:
            made.type = Type::Bytes;
            break;
        case From::TYPE_ENUM:
            made.type = Type::Enum;
            made.enumeration = enumeration(from->enum_type());
            made.label = from->enum_type()->full_name();
            break;
        case From::TYPE_GROUP:
        case From::TYPE_MESSAGE:
            made.type = features.delimited ? Type::Group : Type::Message;
            made.message = message(from->message_type());
            made.label = from->message_type()->full_name();
            break;
        }
        if (!made.repeated)
            preset(from, made);
        return made;
    }
    static void preset(const pb::FieldDescriptor* from, ProtobufField& to) {
        using From = pb::FieldDescriptor;
        switch (from->cpp_type()) {
        case From::CPPTYPE_INT32:
            to.preset = {.kind = Leaf::Kind::Integer, .integer = from->default_value_int32()};
            break;
        case From::CPPTYPE_INT64:
            to.preset = {.kind = Leaf::Kind::Integer, .integer = from->default_value_int64()};
            break;
        case From::CPPTYPE_UINT32:
            to.preset = {.kind = Leaf::Kind::Unsigned, .integer = from->default_value_uint32()};
            break;
        case From::CPPTYPE_UINT64:
            to.preset = {.kind = Leaf::Kind::Unsigned,
                         .integer = static_cast<std::int64_t>(from->default_value_uint64())};
            break;
        case From::CPPTYPE_DOUBLE:
            to.preset = {.kind = Leaf::Kind::Real, .real = from->default_value_double()};
            break;
        case From::CPPTYPE_FLOAT:
            to.preset = {.kind = Leaf::Kind::Single, .real = from->default_value_float()};
            break;
        case From::CPPTYPE_BOOL:
            to.preset = {.kind = Leaf::Kind::Bool, .truth = from->default_value_bool()};
            break;
        case From::CPPTYPE_ENUM:
            to.preset = {.kind = Leaf::Kind::Name, .integer = from->default_value_enum()->number()};
            to.presetText = from->default_value_enum()->name();
            break;
        case From::CPPTYPE_STRING:
            to.preset.kind = from->type() == From::TYPE_BYTES ? Leaf::Kind::Bytes : Leaf::Kind::Text;
            to.presetText = from->default_value_string();
            break;
        case From::CPPTYPE_MESSAGE:
            break;
        }
    }

    std::map<const pb::Descriptor*, int> m_messages;
    std::map<const pb::EnumDescriptor*, int> m_enums;
    std::vector<const pb::Descriptor*> m_todo;
    std::vector<const pb::Descriptor*> m_own;
};

Result<std::shared_ptr<Schema>> copyOf(const pb::FileDescriptor* file, Linker& linker,
                                       const QList<const pb::FileDescriptor*>& others, const QString& wanted) {
    const QString what = Attempt::tr("the Protobuf schema");
    if (file == nullptr)
        return fail(ErrorCode::Invalid, what,
                    linker.complaint.text.empty() ? Text::tr("it imports itself")
                                                  : translatedComplaint(linker.complaint));
    Copier copier;
    for (int i = 0; i < file->message_type_count(); ++i)
        copier.indexes(file->message_type(i), {i}, {i});
    copier.sortOwn();
    // What an Any holds may be of any file that is there.
    std::vector<const pb::FileDescriptor*> files(others.begin(), others.end());
    files.push_back(file);
    QSet<const void*> seen;
    for (std::size_t i = 0; i < files.size(); ++i) {
        const auto* each = files[i];
        if (seen.contains(each))
            continue;
        seen.insert(each);
        for (int k = 0; k < each->message_type_count(); ++k)
            copier.message(each->message_type(k));
        for (int k = 0; k < each->dependency_count(); ++k)
            if (each->dependency(k) != nullptr)
                files.push_back(each->dependency(k));
    }
    copier.finish();
    auto& types = copier.types;
    if (!wanted.isEmpty()) {
        const auto named = types.byName.find(wanted.toStdString());
        if (named == types.byName.end())
            return fail(ErrorCode::NotFound, what, Text::tr("it has no message %1").arg(wanted));
        types.first = named->second;
        types.isFirstChosen = true;
    } else if (!types.byIndexes.empty()) {
        types.first = types.byIndexes.at({0});
    } else {
        return fail(ErrorCode::Invalid, what, Text::tr("it has no messages"));
    }
    const QString name = QString::fromStdString(types.messages[static_cast<std::size_t>(types.first)].name);
    const bool gaps = std::any_of(types.messages.begin(), types.messages.end(),
                                  [](const auto& each) { return each.shape == ProtobufMessage::Shape::Unknown; });
    auto schema = std::make_shared<ProtobufSchema>(name, std::move(types));
    if (gaps && !linker.missing.isEmpty()) {
        linker.missing.removeDuplicates();
        schema->setNote(Text::tr("without the import %1, whose fields are shown by number")
                            .arg(linker.missing.join(QStringLiteral(", "))));
    }
    return schema;
}

} // namespace

Result<std::shared_ptr<Schema>> parseProtobuf(const SchemaText& main, const QList<SchemaText>& imports,
                                              const QString& message) {
    auto file = parseFile(main);
    if (!file)
        return fail(ErrorCode::Invalid, Attempt::tr("the Protobuf schema"), file.error());
    Linker linker;
    for (const auto& import : imports)
        linker.addText(import);
    const std::string name = main.name.isEmpty() ? "schema.proto" : main.name.toStdString();
    file->set_name(name);
    linker.add(name, std::move(*file));
    const auto* linked = linker.link(name);
    return copyOf(linked, linker, linked != nullptr ? linker.linkTypesForAny() : QList<const pb::FileDescriptor*>(),
                  message);
}

Result<std::shared_ptr<Schema>> parseDescriptorSet(const QByteArray& bytes, const QString& message) {
    pb::FileDescriptorSet set;
    if (bytes.size() > kTextMax || !set.ParsePartialFromArray(bytes.constData(), static_cast<int>(bytes.size())) ||
        set.file_size() == 0)
        return fail(ErrorCode::Invalid, Attempt::tr("the descriptor set"),
                    Text::tr("invalid format: create one with protoc --include_imports --descriptor_set_out"));
    Linker linker;
    for (auto& file : *set.mutable_file()) {
        if (file.syntax() == "editions")
            lowerEdition(file);
        strip(file);
        linker.add(file.name(), file);
    }
    QList<const pb::FileDescriptor*> all;
    for (const auto& file : set.file())
        if (const auto* linked = linker.link(file.name()))
            all.append(linked);
    // The last file is the one that protoc was asked for: the others are its imports.
    return copyOf(all.isEmpty() ? nullptr : all.last(), linker, all, message);
}

} // namespace models::serdes
