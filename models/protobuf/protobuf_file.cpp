#include "models/protobuf/protobuf_file.h"

#include "embedded-broker/security/crypto.h"
#include "models/protobuf/protobuf_editions.h"
#include "models/protobuf/protobuf_text.h"
#include "models/protobuf/well_known.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>

namespace models::protobuf {
namespace {

namespace pb = google::protobuf;

constexpr int kImportDepthMax = 100;
constexpr int kImportsMax = 2000;
constexpr std::size_t kReasonsMax = 50;
const char* const kMain = "schema.proto";

/// Options that somebody defined; they say nothing about bytes, and their definitions are often missing.
bool dropCustomOptions(pb::Message& message) {
    bool dropped = false;
    const auto* reflection = message.GetReflection();
    std::vector<const pb::FieldDescriptor*> fields;
    reflection->ListFields(message, &fields);
    for (const auto* field : fields) {
        if (field->cpp_type() != pb::FieldDescriptor::CPPTYPE_MESSAGE)
            continue;
        if (!field->is_repeated()) {
            dropped |= dropCustomOptions(*reflection->MutableMessage(&message, field));
            continue;
        }
        if (field->name() != "uninterpreted_option") {
            for (int i = 0; i < reflection->FieldSize(message, field); ++i)
                dropped |= dropCustomOptions(*reflection->MutableRepeatedMessage(&message, field, i));
            continue;
        }
        for (int i = reflection->FieldSize(message, field) - 1; i >= 0; --i) {
            const auto* option =
                dynamic_cast<const pb::UninterpretedOption*>(&reflection->GetRepeatedMessage(message, field, i));
            if (option == nullptr || option->name_size() == 0 || !option->name(0).is_extension())
                continue;
            reflection->SwapElements(&message, field, i, reflection->FieldSize(message, field) - 1);
            reflection->RemoveLast(&message, field);
            dropped = true;
        }
    }
    return dropped;
}

/// Everything that is imported has to be there, unlike where messages are read.
class Pool {
public:
    /// `bare`: without options that somebody defined.
    Pool(Imports imports, bool bare)
        : m_texts(std::move(imports))
        , m_bare(bare) {}
    const pb::FileDescriptor* build(const pb::FileDescriptorProto& file, int depth = 0) {
        if (depth > kImportDepthMax || ++m_count > kImportsMax) {
            complain("it imports too many files");
            return nullptr;
        }
        m_under.insert(file.name());
        for (const auto& import : file.dependency())
            if (!find(import, depth + 1))
                return nullptr;
        m_under.erase(file.name());
        return buildProtobufFile(m_pool, file, &complaint);
    }
    FirstErrorCollector complaint;

private:
    void complain(const std::string& why) {
        if (complaint.text.empty())
            complaint.text = why;
    }
    bool find(const std::string& name, int depth) {
        if (m_pool.FindFileByName(name) != nullptr)
            return true;
        if (m_under.contains(name)) {
            complain("it imports itself");
            return false;
        }
        pb::FileDescriptorProto file;
        if (const auto* known = pb::DescriptorPool::generated_pool()->FindFileByName(name);
            known != nullptr && !m_texts.contains(name)) {
            known->CopyTo(&file);
        } else {
            const std::string text = m_texts.contains(name) ? m_texts.at(name) : wellKnownProto(name);
            if (text.empty()) {
                complain(fmt::format("it imports {}, which is not among its references", name));
                return false;
            }
            auto parsed = parseProtobufText(text);
            if (!parsed) {
                complain(fmt::format("{}: {}", name, parsed.error().inEnglish()));
                return false;
            }
            file = std::move(*parsed);
        }
        file.set_name(name);
        if (m_bare)
            dropCustomOptions(file);
        return build(file, depth) != nullptr;
    }
    pb::DescriptorPool m_pool;
    const Imports m_texts;
    std::set<std::string> m_under;
    int m_count = 0;
    const bool m_bare;
};

/// Fields of one kind are written alike, so one may become the other.
enum class Written { Varint, Zigzag, Fixed32, Fixed64, Float, Double, Bytes, Message, Map };

Written writtenAs(const pb::FieldDescriptor& field) {
    using Type = pb::FieldDescriptor;
    if (field.is_map())
        return Written::Map;
    switch (field.type()) {
    case Type::TYPE_SINT32:
    case Type::TYPE_SINT64:
        return Written::Zigzag;
    case Type::TYPE_FIXED32:
    case Type::TYPE_SFIXED32:
        return Written::Fixed32;
    case Type::TYPE_FIXED64:
    case Type::TYPE_SFIXED64:
        return Written::Fixed64;
    case Type::TYPE_FLOAT:
        return Written::Float;
    case Type::TYPE_DOUBLE:
        return Written::Double;
    case Type::TYPE_STRING:
    case Type::TYPE_BYTES:
        return Written::Bytes;
    case Type::TYPE_MESSAGE:
    case Type::TYPE_GROUP:
        return Written::Message;
    default:
        return Written::Varint;
    }
}

/// "Order.Line" of shop.Order.Line: the package of an imported type may change.
std::string localName(const pb::Descriptor& message) {
    const auto& package = message.file()->package();
    return std::string(message.full_name().substr(package.empty() ? 0 : package.size() + 1));
}

class Comparison {
public:
    std::vector<std::string> reasons;

    void files(const pb::FileDescriptor& reader, const pb::FileDescriptor& writer) {
        if (reader.package() != writer.package())
            tell(fmt::format("the package changed from \"{}\" to \"{}\"", writer.package(), reader.package()));
        for (int i = 0; i < writer.message_type_count(); ++i) {
            const auto* same = reader.FindMessageTypeByName(writer.message_type(i)->name());
            compareOrMiss(same, *writer.message_type(i));
        }
    }

private:
    void tell(const std::string& why) {
        if (reasons.size() < kReasonsMax)
            reasons.push_back(why);
    }
    void compareOrMiss(const pb::Descriptor* reader, const pb::Descriptor& writer) {
        if (reader == nullptr)
            tell(fmt::format("the message {} was removed", localName(writer)));
        else
            messages(*reader, writer);
    }
    void messages(const pb::Descriptor& reader, const pb::Descriptor& writer) {
        if (!m_seen.emplace(&reader, &writer).second || m_seen.size() > 100'000)
            return;
        const std::string name = localName(reader);
        for (int i = 0; i < reader.real_oneof_decl_count(); ++i)
            oneof(*reader.oneof_decl(i), writer, name); // the real ones come first
        for (int i = 0; i < writer.real_oneof_decl_count(); ++i) {
            const auto* before = writer.oneof_decl(i);
            bool remains = reader.FindOneofByName(before->name()) != nullptr;
            for (int k = 0; k < before->field_count(); ++k)
                remains = remains || reader.FindFieldByNumber(before->field(k)->number()) != nullptr;
            if (!remains)
                continue; // a oneof may be removed as a whole
            for (int k = 0; k < before->field_count(); ++k)
                if (reader.FindFieldByNumber(before->field(k)->number()) == nullptr)
                    tell(fmt::format("{} was removed from the oneof {} of {}", before->field(k)->name(), before->name(),
                                     name));
        }
        for (int i = 0; i < reader.field_count(); ++i) {
            const auto& field = *reader.field(i);
            if (const auto* before = writer.FindFieldByNumber(field.number()))
                fields(field, *before, name);
            else if (field.is_required())
                tell(fmt::format("the field {} of {} is new and required", field.name(), name));
        }
        for (int i = 0; i < writer.field_count(); ++i)
            if (writer.field(i)->is_required() && reader.FindFieldByNumber(writer.field(i)->number()) == nullptr)
                tell(fmt::format("the required field {} of {} was removed", writer.field(i)->name(), name));
        for (int i = 0; i < writer.nested_type_count(); ++i)
            if (!writer.nested_type(i)->options().map_entry())
                compareOrMiss(reader.FindNestedTypeByName(writer.nested_type(i)->name()), *writer.nested_type(i));
    }
    /// Of the fields of a oneof one is kept: those that could be there together before would be lost.
    void oneof(const pb::OneofDescriptor& reader, const pb::Descriptor& writer, const std::string& name) {
        std::set<const void*> origins; // fields that excluded each other before have the same one
        for (int i = 0; i < reader.field_count(); ++i)
            if (const auto* before = writer.FindFieldByNumber(reader.field(i)->number())) {
                const void* group = before->real_containing_oneof();
                origins.insert(group != nullptr ? group : before);
            }
        if (origins.size() > 1)
            tell(
                fmt::format("fields of {} moved into the oneof {}, which keeps only one of them", name, reader.name()));
    }
    void fields(const pb::FieldDescriptor& reader, const pb::FieldDescriptor& writer, std::string_view message) {
        const auto mine = writtenAs(reader), theirs = writtenAs(writer);
        const auto changed = [&] {
            tell(fmt::format("the field {} of {} (number {}) changed from {} to {}", reader.name(), message,
                             reader.number(), typeOf(writer), typeOf(reader)));
        };
        // Repeated numbers are packed, so a single number cannot become a list.
        const bool isNumber = mine != Written::Map && mine != Written::Message && mine != Written::Bytes;
        if (mine != theirs || (isNumber && reader.is_repeated() != writer.is_repeated())) {
            changed();
        } else if (mine == Written::Map) {
            for (const int part : {1, 2})
                fields(*reader.message_type()->FindFieldByNumber(part), *writer.message_type()->FindFieldByNumber(part),
                       reader.name());
        } else if (mine == Written::Message) {
            if (localName(*reader.message_type()) != localName(*writer.message_type()))
                changed();
            else
                messages(*reader.message_type(), *writer.message_type());
        } else if (mine != Written::Bytes && reader.is_required() != writer.is_required()) {
            tell(fmt::format("the field {} of {} changed between optional and required", reader.name(), message));
        }
    }
    static std::string typeOf(const pb::FieldDescriptor& field) {
        const std::string one = field.is_map()                    ? std::string("map")
                                : field.message_type() != nullptr ? localName(*field.message_type())
                                : field.enum_type() != nullptr    ? std::string(field.enum_type()->name())
                                                                  : std::string(field.type_name());
        return field.is_repeated() && !field.is_map() ? "repeated " + one : one;
    }
    std::set<std::pair<const pb::Descriptor*, const pb::Descriptor*>> m_seen;
};

template <class Repeated, class Key>
void sortElements(Repeated& elements, Key key) {
    std::stable_sort(elements.pointer_begin(), elements.pointer_end(),
                     [&key](const auto* a, const auto* b) { return key(*a) < key(*b); });
}

template <class Scope>
void sortEnumsAndExtensions(Scope& scope) {
    for (auto& each : *scope.mutable_enum_type()) {
        sortElements(*each.mutable_value(), [](const auto& value) { return std::pair(value.number(), value.name()); });
        sortElements(*each.mutable_reserved_range(), [](const auto& range) { return range.start(); });
        sortElements(*each.mutable_reserved_name(), std::identity());
    }
    sortElements(*scope.mutable_enum_type(), [](const auto& each) { return each.name(); });
    sortElements(*scope.mutable_extension(),
                 [](const auto& field) { return std::pair(field.extendee(), field.number()); });
}

void sortMessage(pb::DescriptorProto& message) {
    std::vector<std::string> oneofs;
    for (const auto& each : message.oneof_decl())
        oneofs.push_back(each.name());
    sortElements(*message.mutable_oneof_decl(), [](const auto& each) { return each.name(); });
    std::map<std::string, int> indexes;
    for (int i = 0; i < message.oneof_decl_size(); ++i)
        indexes[message.oneof_decl(i).name()] = i;
    for (auto& field : *message.mutable_field()) {
        if (field.has_oneof_index())
            field.set_oneof_index(indexes.at(oneofs.at(static_cast<std::size_t>(field.oneof_index()))));
    }
    sortElements(*message.mutable_field(), [](const auto& field) { return field.number(); });
    sortElements(*message.mutable_reserved_range(), [](const auto& range) { return range.start(); });
    sortElements(*message.mutable_reserved_name(), std::identity());
    // The entry type of a map stands where its field was declared.
    sortElements(*message.mutable_nested_type(),
                 [](const auto& each) { return each.options().map_entry() ? each.name() : std::string(); });
    sortEnumsAndExtensions(message);
    for (auto& nested : *message.mutable_nested_type())
        sortMessage(nested);
}

/// Whether each group is declared where its only field is, as in a .proto file. A descriptor can hold other groups,
/// such as one that contains itself, which libprotobuf would print without end.
bool hasOnlyInlineGroups(const pb::FileDescriptor& file) {
    std::vector<const pb::FieldDescriptor*> fields;
    std::vector<const pb::Descriptor*> open;
    const auto append = [](auto& to, int count, const auto& at) {
        for (int i = 0; i < count; ++i)
            to.push_back(at(i));
    };
    append(fields, file.extension_count(), [&](int i) { return file.extension(i); });
    append(open, file.message_type_count(), [&](int i) { return file.message_type(i); });
    while (!open.empty()) {
        const auto& message = *open.back();
        open.pop_back();
        append(fields, message.field_count(), [&](int i) { return message.field(i); });
        append(fields, message.extension_count(), [&](int i) { return message.extension(i); });
        append(open, message.nested_type_count(), [&](int i) { return message.nested_type(i); });
    }
    std::set<const pb::Descriptor*> groups;
    return std::ranges::all_of(fields, [&](const pb::FieldDescriptor* field) {
        const auto* scope = field->is_extension() ? field->extension_scope() : field->containing_type();
        const auto* type = field->message_type();
        return field->type() != pb::FieldDescriptor::TYPE_GROUP ||
               (type->file() == &file && type->containing_type() == scope && groups.insert(type).second);
    });
}

} // namespace

struct ProtobufFile::Private {
    Private(const Imports& imports, bool bare)
        : pool(imports, bare) {}
    Pool pool;
    const pb::FileDescriptor* file = nullptr;
    std::string text;
    std::string identity;
    std::optional<pb::FileDescriptorProto> withCustomOptions; ///< unlinked; set if `file` had to be built without them
};

ProtobufFile::ProtobufFile(std::unique_ptr<Private> from)
    : m_private(std::move(from)) {}
ProtobufFile::~ProtobufFile() = default;

std::expected<std::shared_ptr<const ProtobufFile>, std::string> ProtobufFile::parse(const std::string& text,
                                                                                    const Imports& imports) {
    auto parsed = parseProtobufText(text);
    if (!parsed)
        return std::unexpected(parsed.error().inEnglish());
    parsed->set_name(kMain);
    auto made = std::make_unique<Private>(imports, false);
    made->file = made->pool.build(*parsed);
    bool bare = false;
    if (made->file == nullptr) {
        std::string why = made->pool.complaint.text;
        made = std::make_unique<Private>(imports, true);
        made->withCustomOptions = *parsed;
        dropCustomOptions(*parsed);
        made->file = made->pool.build(*parsed);
        bare = true;
        if (made->file == nullptr)
            return std::unexpected(why);
    }
    const std::string written = hasOnlyInlineGroups(*made->file) ? made->file->DebugString() : text;
    const bool lowered = isLowered(made->file->options()); // `written` then lacks the features of its edition
    made->text = !serializedProtobuf(text).empty() && !lowered ? written : text;
    made->identity = bare || lowered ? text : written; // options count as well, and only the text still has them
    return std::shared_ptr<const ProtobufFile>(new ProtobufFile(std::move(made)));
}

const pb::FileDescriptor& ProtobufFile::descriptor() const {
    return *m_private->file;
}

std::string ProtobufFile::text() const {
    return m_private->text;
}
std::string ProtobufFile::identity() const {
    return m_private->identity;
}

std::string ProtobufFile::normalized() const {
    if (isLowered(m_private->file->options())) // only the text has the features of an edition
        return m_private->identity;
    pb::FileDescriptorProto file;
    if (m_private->withCustomOptions)
        file = *m_private->withCustomOptions;
    else
        m_private->file->CopyTo(&file);
    file.clear_source_code_info();
    for (const int index : file.public_dependency())
        file.mutable_dependency(index)->insert(0, "public ");
    file.clear_public_dependency();
    file.clear_weak_dependency();
    sortElements(*file.mutable_dependency(), std::identity());
    sortEnumsAndExtensions(file);
    for (auto& message : *file.mutable_message_type())
        sortMessage(message);
    return file.SerializePartialAsString();
}

std::string ProtobufFile::serialized() const {
    if (const auto encoded = serializedProtobuf(m_private->text); !encoded.empty())
        return std::string(encoded);
    pb::FileDescriptorProto file;
    m_private->file->CopyTo(&file);
    return broker::security::toBase64(broker::asBytes(file.SerializeAsString()));
}

std::vector<std::string> ProtobufFile::cannotRead(const ProtobufFile& writer) const {
    Comparison comparison;
    comparison.files(*m_private->file, *writer.m_private->file);
    return comparison.reasons;
}

} // namespace models::protobuf
