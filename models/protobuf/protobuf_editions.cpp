#include "models/protobuf/protobuf_editions.h"

#include "models/protobuf/protobuf_text.h"

#include <algorithm>
#include <array>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <vector>

namespace models::protobuf {
namespace {

namespace pb = google::protobuf;
using ProtoToken = pb::io::Tokenizer::Token;

// Field numbers of descriptor.proto that older libraries do not know.
constexpr int kFileEditionNumber = 14;
constexpr int kFileFeaturesNumber = 50;
constexpr int kFieldFeaturesNumber = 21;

/// Samsa's own option, in the range for private use. On a field its value is a sum of the marks below.
constexpr int kLoweredOptionNumber = 98'431;
constexpr std::uint64_t kImplicitMark = 1, kPackedMark = 2, kDelimitedMark = 4;

/// The defaults are those of every edition so far.
struct EditionFeatures {
    bool implicit = false;
    bool required = false;
    bool packed = true;
    bool delimited = false;

    /// Applies a value of field_presence, repeated_field_encoding or message_encoding, whose names are all different.
    void set(std::string_view value) {
        if (value == "EXPLICIT" || value == "IMPLICIT" || value == "LEGACY_REQUIRED") {
            implicit = value == "IMPLICIT";
            required = value == "LEGACY_REQUIRED";
        } else if (value == "PACKED" || value == "EXPANDED") {
            packed = value == "PACKED";
        } else if (value == "DELIMITED" || value == "LENGTH_PREFIXED") {
            delimited = value == "DELIMITED";
        }
    }
    /// Applies a serialized FeatureSet.
    void merge(std::string_view bytes) {
        struct Value {
            int field;
            std::uint64_t number;
            std::string_view name;
        };
        static constexpr std::array<Value, 7> kValues{{{1, 1, "EXPLICIT"},
                                                       {1, 2, "IMPLICIT"},
                                                       {1, 3, "LEGACY_REQUIRED"},
                                                       {3, 1, "PACKED"},
                                                       {3, 2, "EXPANDED"},
                                                       {5, 1, "LENGTH_PREFIXED"},
                                                       {5, 2, "DELIMITED"}}};
        pb::UnknownFieldSet fields;
        if (!fields.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
            return;
        for (int i = 0; i < fields.field_count(); ++i)
            for (const auto& value : kValues)
                if (const auto& field = fields.field(i); field.type() == pb::UnknownField::TYPE_VARINT &&
                                                         field.number() == value.field &&
                                                         field.varint() == value.number)
                    set(value.name);
    }
};

bool isFeatureOption(const pb::UninterpretedOption& option) {
    return option.name_size() > 0 && !option.name(0).is_extension() && option.name(0).name_part() == "features";
}

/// Returns `features` with those that the options set, whether they come from a text or from a descriptor.
template <class Options>
EditionFeatures withOptions(EditionFeatures features, const Options& options, int featuresNumber) {
    for (const auto& option : options.uninterpreted_option()) {
        if (!isFeatureOption(option))
            continue;
        if (option.name_size() == 2 && !option.name(1).is_extension())
            features.set(option.identifier_value());
        // The parser separates the tokens of `features = { ... }` with single spaces.
        for (std::string_view rest = option.aggregate_value(); !rest.empty();) {
            const auto word = rest.substr(0, rest.find(' '));
            features.set(word);
            rest.remove_prefix(std::min(rest.size(), word.size() + 1));
        }
    }
    // Only newer libraries have an accessor for the features, so they are found by their number.
    pb::UnknownFieldSet fields;
    if (!fields.ParseFromString(options.SerializePartialAsString()))
        return features;
    for (int i = 0; i < fields.field_count(); ++i)
        if (const auto& field = fields.field(i);
            field.number() == featuresNumber && field.type() == pb::UnknownField::TYPE_LENGTH_DELIMITED)
            features.merge(field.length_delimited());
    return features;
}

bool isOnlyForEditions(const pb::FieldDescriptor& field) {
    const auto& name = field.name();
    return name == "edition" || name == "features" || name == "option_dependency" || name == "visibility";
}

/// Removes from `message` and its parts what only editions have, because the library would refuse it in proto2.
void dropEditionParts(pb::Message& message) {
    const auto* reflection = message.GetReflection();
    std::vector<const pb::FieldDescriptor*> fields;
    reflection->ListFields(message, &fields);
    for (const auto* field : fields) {
        if (isOnlyForEditions(*field)) {
            reflection->ClearField(&message, field);
            continue;
        }
        if (field->cpp_type() != pb::FieldDescriptor::CPPTYPE_MESSAGE)
            continue;
        if (!field->is_repeated()) {
            dropEditionParts(*reflection->MutableMessage(&message, field));
            continue;
        }
        for (int i = reflection->FieldSize(message, field) - 1; i >= 0; --i) {
            auto* element = reflection->MutableRepeatedMessage(&message, field, i);
            const auto* option = dynamic_cast<const pb::UninterpretedOption*>(element);
            if (option == nullptr) {
                dropEditionParts(*element);
            } else if (isFeatureOption(*option)) {
                reflection->SwapElements(&message, field, i, reflection->FieldSize(message, field) - 1);
                reflection->RemoveLast(&message, field);
            }
        }
    }
}

void lowerFields(pb::RepeatedPtrField<pb::FieldDescriptorProto>& fields, const EditionFeatures& ofFile) {
    for (auto& field : fields) {
        auto features = withOptions(ofFile, field.options(), kFieldFeaturesNumber);
        // proto3 has an option of its own for packing.
        if (field.options().has_packed())
            features.packed = field.options().packed();
        for (const auto& option : field.options().uninterpreted_option())
            if (option.name_size() == 1 && option.name(0).name_part() == "packed")
                features.packed = option.identifier_value() == "true";
        if (features.required && field.label() != pb::FieldDescriptorProto::LABEL_REPEATED && !field.has_oneof_index())
            field.set_label(pb::FieldDescriptorProto::LABEL_REQUIRED);
        field.clear_proto3_optional(); // such a field is in a oneof of its own, which keeps its presence
        field.mutable_options()->mutable_unknown_fields()->AddVarint(
            kLoweredOptionNumber, (features.implicit ? kImplicitMark : 0) | (features.packed ? kPackedMark : 0) |
                                      (features.delimited ? kDelimitedMark : 0));
    }
}

void lowerMessage(pb::DescriptorProto& message, EditionFeatures ofFile) {
    if (message.options().map_entry())
        ofFile.delimited = false;
    lowerFields(*message.mutable_field(), ofFile);
    lowerFields(*message.mutable_extension(), ofFile);
    for (auto& nested : *message.mutable_nested_type())
        lowerMessage(nested, ofFile);
}

/// These features can only be set on a file and on a field, so there is nothing to inherit from messages.
void lowerFile(pb::FileDescriptorProto& file, const EditionFeatures& defaults) {
    const auto features = withOptions(defaults, file.options(), kFileFeaturesNumber);
    lowerFields(*file.mutable_extension(), features);
    for (auto& message : *file.mutable_message_type())
        lowerMessage(message, features);
    dropEditionParts(file);
    file.mutable_unknown_fields()->DeleteByNumber(kFileEditionNumber);
    file.set_syntax("proto2");
    markLowered(file);
}

std::optional<std::uint64_t> marksOf(const pb::UnknownFieldSet& options) {
    for (int i = 0; i < options.field_count(); ++i)
        if (const auto& option = options.field(i);
            option.number() == kLoweredOptionNumber && option.type() == pb::UnknownField::TYPE_VARINT)
            return option.varint();
    return std::nullopt;
}

/// Returns nothing unless the text starts with `edition` and all of it can be split into tokens.
std::vector<ProtoToken> editionTokens(std::string_view text) {
    FirstErrorCollector errors;
    pb::io::ArrayInputStream stream(text.data(), static_cast<int>(text.size()));
    pb::io::Tokenizer tokenizer(&stream, &errors);
    std::vector<ProtoToken> tokens;
    while (tokenizer.Next() && (!tokens.empty() || tokenizer.current().text == "edition"))
        tokens.push_back(tokenizer.current());
    if (!errors.text.empty())
        tokens.clear();
    return tokens;
}

} // namespace

std::optional<std::string> editionAsProto3Text(std::string_view text) {
    auto tokens = editionTokens(text);
    if (tokens.size() < 3 || tokens[2].type != pb::io::Tokenizer::TYPE_STRING)
        return std::nullopt;
    tokens[0].text = "syntax";
    tokens[2].text = "\"proto3\"";
    const auto at = [&tokens](std::size_t i) { return i < tokens.size() ? std::string_view(tokens[i].text) : ""; };
    const auto isName = [&tokens](std::size_t i) {
        return i < tokens.size() && tokens[i].type == pb::io::Tokenizer::TYPE_IDENTIFIER;
    };
    for (std::size_t i = 3; i < tokens.size(); ++i) {
        if (at(i - 1) != ";" && at(i - 1) != "{" && at(i - 1) != "}" && !at(i - 1).empty())
            continue;              // only the start of a statement matters
        if (at(i) == "reserved") { // editions write reserved names without quotes
            for (auto k = i + 1; isName(k) && (at(k + 1) == "," || at(k + 1) == ";"); k += 2) {
                tokens[k].text = '"' + tokens[k].text + '"';
                if (at(k + 1) == ";")
                    break;
            }
        } else if ((at(i) == "export" || at(i) == "local") && (at(i + 1) == "message" || at(i + 1) == "enum") &&
                   isName(i + 2)) {
            tokens[i].text.clear();
        } else if (at(i) == "import" && at(i + 1) == "option" && at(i + 3) == ";") { // it supplies no types
            for (auto k = i; k <= i + 3; ++k)
                tokens[k].text.clear();
        }
    }
    std::string result;
    int line = 0;
    for (const auto& token : tokens) {
        result.append(static_cast<std::size_t>(token.line - line), '\n');
        line = token.line;
        result += token.text + ' ';
    }
    return result;
}

void lowerEdition(pb::FileDescriptorProto& file) {
    lowerFile(file, {});
}

bool isLowered(const pb::FileOptions& options) {
    return marksOf(options.unknown_fields()).has_value();
}

void markLowered(pb::FileDescriptorProto& file) {
    file.mutable_options()->mutable_unknown_fields()->AddVarint(kLoweredOptionNumber, 0);
}

const pb::FileDescriptor* buildProtobufFile(pb::DescriptorPool& pool, const pb::FileDescriptorProto& file,
                                            pb::DescriptorPool::ErrorCollector* errors) {
    const auto isLoweredImport = [&pool](const std::string& name) {
        const auto* import = pool.FindFileByName(name);
        return import != nullptr && isLowered(import->options());
    };
    if (file.syntax() != "proto3" || std::ranges::none_of(file.dependency(), isLoweredImport))
        return pool.BuildFileCollectingErrors(file, errors);
    auto lowered = file;
    lowerFile(lowered, {.implicit = true});
    return pool.BuildFileCollectingErrors(lowered, errors);
}

FieldFeatures featuresOf(const pb::FieldDescriptor& field) {
    const bool group = field.type() == pb::FieldDescriptor::TYPE_GROUP;
    const auto marks = marksOf(field.options().unknown_fields());
    if (!marks)
        return {field.has_presence(), field.is_packed(), group};
    const bool message = field.message_type() != nullptr;
    const bool alwaysPresent = message || field.containing_oneof() != nullptr || field.is_extension();
    return {.presence = field.has_presence() && (alwaysPresent || (*marks & kImplicitMark) == 0),
            .packed = field.is_packable() && (*marks & kPackedMark) != 0,
            .delimited = group || (message && !field.is_map() && (*marks & kDelimitedMark) != 0)};
}

} // namespace models::protobuf
