// jsoncons knows the drafts, but it trusts its input: it follows reference cycles until the stack ends, and it matches
// with std::regex, which recurses once per character. It has no settings for either, so this file adapts it in two ways
// that leave its headers unchanged: a nested namespace supplies the regex names, and a few members are specialized.
// The types that differ between its releases are deduced from its declarations.
#include "models/serdes/json_validator.h"

#include "models/serdes/ecma_pattern.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <ctime>
#include <iostream> // uri.hpp includes it, which must not happen under the macro below.
#include <jsoncons/json.hpp>
#include <map>
#include <re2/re2.h>
#include <regex>
#include <stdexcept>
#include <tuple>

namespace models::serdes::validation {

/// The limits of the compilation or validation that runs on this thread. Reaching one throws a ValidatorError.
class Run {
public:
    explicit Run(std::size_t workMax, bool matchSkipped = true)
        : skippedPatternsMatch(matchSkipped)
        , m_workLeft(workMax) {
        active() = this;
    }
    ~Run() { active() = nullptr; }
    Run(const Run&) = delete;
    Run& operator=(const Run&) = delete;
    static Run& current() { return *active(); }

    /// A unit of work is about one short string copied, so the work also bounds the memory.
    void spend(std::size_t work) {
        if (m_stackBase - stackPosition() > kStackBytesMax)
            throw ValidatorError{ValidatorError::Kind::TooDeep};
        const bool late = ++m_calls % 64 == 0 && processorSeconds() - m_startSeconds > kProcessorSecondsMax;
        if (work > m_workLeft || late)
            throw ValidatorError{ValidatorError::Kind::TooMuchWork};
        m_workLeft -= work;
    }

    const bool skippedPatternsMatch;
    std::string skippedPattern;
    std::size_t failures = 0; ///< keywords and subschemas that failed so far, also inside alternatives

private:
    static constexpr std::intptr_t kStackBytesMax = 1 << 20;
    static constexpr double kProcessorSecondsMax = 3; ///< for the costs that `work` does not see

    static Run*& active() {
        thread_local Run* run = nullptr;
        return run;
    }
    static std::intptr_t stackPosition() { return reinterpret_cast<std::intptr_t>(__builtin_frame_address(0)); }
    static double processorSeconds() {
        timespec now{};
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
        return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e9;
    }

    const std::intptr_t m_stackBase = stackPosition();
    const double m_startSeconds = processorSeconds();
    std::size_t m_workLeft;
    std::size_t m_calls = 0;
};

/// Has as much of std::regex's interface as jsoncons uses.
class Pattern {
public:
    static constexpr int ECMAScript = 0; // NOLINT(readability-identifier-naming)
    Pattern(const char* source, std::size_t length, int syntax)
        : Pattern({source, length}, syntax) {}
    Pattern(std::string_view source, int /*syntax*/)
        : m_source(source) {
        RE2::Options options;
        options.set_log_errors(false);
        options.set_never_capture(true);
        options.set_max_mem(kProgramBytesMax);
        if (const auto translated = ecmaPatternToRe2(m_source))
            m_program = std::make_shared<RE2>(*translated, options);
        if (m_program && !m_program->ok())
            m_program.reset();
        Run::current().spend(m_program ? static_cast<std::size_t>(m_program->ProgramSize()) : 1);
    }
    [[nodiscard]] bool isFoundIn(std::string_view text) const {
        auto& run = Run::current();
        run.spend(1);
        if (m_program && text.size() * static_cast<std::size_t>(m_program->ProgramSize()) <= kMatchStepsMax)
            return RE2::PartialMatch({text.data(), text.size()}, *m_program);
        if (run.skippedPattern.empty())
            run.skippedPattern = m_source;
        return run.skippedPatternsMatch;
    }

private:
    static constexpr std::int64_t kProgramBytesMax = 8 << 20;
    static constexpr std::size_t kMatchStepsMax = 200'000'000; ///< in RE2's worst case

    std::string m_source;
    std::shared_ptr<const RE2> m_program;
};

} // namespace models::serdes::validation

// Inside jsoncons::jsonschema, std::regex now finds these declarations; every other name falls through to ::std.
// NOLINTBEGIN(readability-identifier-naming)
namespace jsoncons::jsonschema::std {
using namespace ::std;
using regex = ::models::serdes::validation::Pattern;
inline bool regex_search(::std::string_view text, const regex& pattern) {
    return pattern.isFoundIn(text);
}
} // namespace jsoncons::jsonschema::std
// NOLINTEND(readability-identifier-naming)

// The library declares uri::base() noexcept, but it throws for an address such as "http://:80", which ends the process.
// It is not a template, so this macro renames it and puts one in its place that may throw.
// NOLINTNEXTLINE(readability-identifier-naming): the name is the library's.
#define base()                                                                                                         \
    base() const {                                                                                                     \
        if (host().empty() && (has_userinfo() || has_port() || (has_scheme() && !has_path())))                         \
            throw std::invalid_argument(string() + " has no host");                                                    \
        return uncheckedBase();                                                                                        \
    }                                                                                                                  \
    uri uncheckedBase()
#include <jsoncons/utility/uri.hpp>
#undef base

#include <jsoncons_ext/jsonschema/jsonschema.hpp>

namespace models::serdes::validation {
namespace {

using Json = jsoncons::json;
using Pointer = jsoncons::jsonpointer::json_pointer;
using Context = jsoncons::jsonschema::eval_context<Json>;
using Keyword = jsoncons::jsonschema::keyword_base<Json>;
using jsoncons::jsonschema::validation_message;
using jsoncons::jsonschema::walk_result;

template <std::size_t Index, class Member>
struct ParameterOf;
template <std::size_t Index, class Result, class Class, class... Parameters>
struct ParameterOf<Index, Result (Class::*)(Parameters...)> {
    using Type = std::remove_cvref_t<std::tuple_element_t<Index, std::tuple<Parameters...>>>;
};
template <std::size_t Index, class Result, class Class, class... Parameters>
struct ParameterOf<Index, Result (Class::*)(Parameters...) const>
    : ParameterOf<Index, Result (Class::*)(Parameters...)> {};

using Validate = decltype(&jsoncons::jsonschema::validator_base<Json>::validate);
using MakeSubschema =
    decltype(&jsoncons::jsonschema::schema_validator_factory_base<Json>::make_cross_draft_schema_validator);
using Reporter = ParameterOf<4, Validate>::Type;             ///< Later releases make it a template.
using Patch = ParameterOf<5, Validate>::Type;                ///< Later releases make it optional.
using Key = ParameterOf<2, MakeSubschema>::Type::value_type; ///< Later releases make it a view.

std::string_view nameOf(const auto& keyword) {
    if constexpr (requires { keyword.keyword(); })
        return keyword.keyword();
    else
        return keyword.keyword_name();
}

/// The patch collects defaults, which nobody asks for.
template <class AnyPatch>
void discard(AnyPatch& patch) {
    if constexpr (std::is_same_v<AnyPatch, Json>)
        patch.clear();
    else if (patch)
        patch->clear();
}

walk_result report(const Keyword& keyword, const std::string& text, const Context& context, const Pointer& location,
                   auto& reporter, [[maybe_unused]] auto& patch) {
    const auto message =
        keyword.make_validation_message(context.eval_path() / std::string(nameOf(keyword)), location, text);
    if constexpr (requires { reporter.error(message, patch); })
        return reporter.error(message, patch);
    else
        return reporter.error(message);
}

constexpr std::size_t kBaseWork = 4'000'000;
constexpr std::size_t kWorkPerValue = 200;
constexpr std::size_t kStepDepthMax = 1500;
constexpr std::size_t kMessageBytesMax = 200;
constexpr std::string_view kBaseAddress = "https://schema.invalid/";

/// A keyword or a subschema that is being applied to a value.
struct Step {
    Step(std::string_view name, const Json& value, const Pointer& where, Reporter& to)
        : keyword(name)
        , instance(&value)
        , location(&where)
        , reporter(&to)
        , parent(innermost)
        , depth(parent != nullptr ? parent->depth + 1 : 1) {
        innermost = this;
    }
    ~Step() { innermost = parent; }
    Step(const Step&) = delete;
    Step& operator=(const Step&) = delete;

    static inline thread_local const Step* innermost = nullptr;
    std::string_view keyword; ///< empty for a subschema
    const Json* instance;
    const Pointer* location;
    Reporter* reporter;
    const Step* parent;
    std::size_t depth;
};

std::size_t valueCount(const Json& value) {
    std::size_t count = 1;
    if (value.is_array())
        for (const auto& element : value.array_range())
            count += valueCount(element);
    else if (value.is_object())
        for (const auto& member : value.object_range())
            count += valueCount(member.value());
    return count;
}

/// For const, enum and uniqueItems. The library's comparison takes exponential time for nested values, and ends the
/// process when it meets a huge integer and a string.
bool areEqual(const Json& a, const Json& b) {
    if (a.is_number() != b.is_number())
        return false;
    if (a.is_string() && b.is_string()) // Huge integers are strings too.
        return a.as_string_view() == b.as_string_view();
    if (a.is_int64() && b.is_int64())
        return a.as<std::int64_t>() == b.as<std::int64_t>();
    if (a.is_uint64() && b.is_uint64())
        return a.as<std::uint64_t>() == b.as<std::uint64_t>();
    if (a.is_number())
        return a.as_double() == b.as_double();
    if (a.is_bool() && b.is_bool())
        return a.as_bool() == b.as_bool();
    if (a.is_array() && b.is_array())
        return a.size() == b.size() &&
               std::equal(a.array_range().begin(), a.array_range().end(), b.array_range().begin(), areEqual);
    if (a.is_object() && b.is_object()) // Their members are sorted.
        return a.size() == b.size() && std::equal(a.object_range().begin(), a.object_range().end(),
                                                  b.object_range().begin(), [](const auto& x, const auto& y) {
                                                      return x.key() == y.key() && areEqual(x.value(), y.value());
                                                  });
    return a.is_null() && b.is_null();
}

/// jsoncons asserts draft 7's content keywords, which are annotations, and it keeps huge integers as strings.
bool isInapplicable(std::string_view keyword, const Json& instance) {
    return keyword == "contentEncoding" || keyword == "contentMediaType" ||
           (instance.is_number() && (keyword == "pattern" || keyword == "minLength" || keyword == "maxLength"));
}

/// A magnitude as digits times a power of ten. The digits do not end in 0, so zero has none.
struct Scaled {
    std::string digits;
    int exponent = 0;
};

Scaled scaledOf(std::string_view number) {
    Scaled scaled;
    const auto e = std::min(number.find_first_of("eE"), number.size());
    if (e < number.size())
        scaled.exponent = std::stoi(std::string(number.substr(e + 1)));
    bool fraction = false;
    for (const char c : number.substr(0, e)) {
        fraction = fraction || c == '.';
        if (c >= '0' && c <= '9') {
            scaled.digits += c;
            scaled.exponent -= fraction ? 1 : 0;
        }
    }
    for (; scaled.digits.ends_with('0'); ++scaled.exponent)
        scaled.digits.pop_back();
    return scaled;
}

std::string shortestText(double number) {
    std::array<char, 32> text{};
    return {text.data(),
            std::to_chars(text.data(), text.data() + text.size(), number, std::chars_format::scientific).ptr};
}

/// Divides in decimal, where 19.99 is a multiple of 0.01.
bool isDecimalMultiple(const Json& number, double divisor) {
    const auto value = scaledOf(number.is_double() ? shortestText(number.as_double()) : number.as_string());
    const auto unit = scaledOf(shortestText(divisor));
    if (value.digits.empty() || unit.digits.empty())
        return true;
    if (value.exponent < unit.exponent)
        return false;
    const std::uint64_t modulus = std::stoull(unit.digits); // at most 17 digits, so ten times as much still fits
    std::uint64_t rest = 0;
    for (const char digit : value.digits + std::string(static_cast<std::size_t>(value.exponent - unit.exponent), '0'))
        rest = (rest * 10 + static_cast<std::uint64_t>(digit - '0')) % modulus;
    return rest == 0;
}

} // namespace
} // namespace models::serdes::validation

namespace jsoncons::jsonschema {

namespace samsa = ::models::serdes::validation;

/// The compiler calls this for every subschema, which makes it the place to stop an endless compilation.
template <>
// NOLINTNEXTLINE(readability-identifier-naming): the name is the library's.
uri compilation_context<json>::get_base_uri() const {
    const auto& base = uris().back().uri();
    samsa::Run::current().spend(uris().size() * (1 + base.string().size() / 64));
    return base;
}

/// Every keyword and every subschema is applied through this function.
template <>
walk_result validator_base<json>::validate(const eval_context<json>& context, const json& instance,
                                           const jsonpointer::json_pointer& location, evaluation_results& results,
                                           samsa::Reporter& reporter, samsa::Patch& patch) const {
    const auto* keyword = dynamic_cast<const keyword_base<json>*>(this);
    samsa::Step step(keyword != nullptr ? samsa::nameOf(*keyword) : "", instance, location, reporter);
    if (samsa::isInapplicable(step.keyword, instance))
        return walk_result::advance;

    // The library hides why an additional property is invalid, and gives some keywords the wrong location.
    jsonpointer::json_pointer memberLocation;
    if (const auto* parent = step.parent; parent != nullptr && parent->instance == &instance) {
        step.location = parent->location;
    } else if (parent != nullptr && parent->keyword == "additionalProperties") {
        step.reporter = parent->reporter;
    } else if (parent != nullptr && parent->keyword == "unevaluatedProperties" && parent->instance->is_object()) {
        for (const auto& member : parent->instance->object_range())
            if (&member.value() == &instance) {
                memberLocation = location / member.key();
                step.location = &memberLocation;
            }
    }

    // Each step copies the path that leads to it, and each level copies the failures below it.
    auto& run = samsa::Run::current();
    if (step.depth > samsa::kStepDepthMax)
        throw ::models::serdes::ValidatorError{::models::serdes::ValidatorError::Kind::TooDeep};
    run.spend(step.depth);
    if (step.keyword == "uniqueItems" && instance.is_array()) // it compares all pairs
        run.spend(instance.size() * samsa::valueCount(instance) / 16);
    const auto failuresBefore = run.failures, errorsBefore = step.reporter->error_count();
    const auto result = do_validate(context, instance, *step.location, results, *step.reporter, patch);
    if (step.reporter->error_count() > errorsBefore) {
        ++run.failures;
        if (step.keyword.ends_with("Of"))
            run.spend((run.failures - failuresBefore) * step.depth / 4);
    }
    samsa::discard(patch);
    return result;
}

/// The library's shortcut for `false` reports only the first offender, so an old one would hide a new one.
template <>
bool boolean_schema_validator<json>::always_fails() const {
    return false;
}

template <>
walk_result multiple_of_validator<json>::do_validate(const eval_context<json>& context, const json& instance,
                                                     const jsonpointer::json_pointer& location, evaluation_results&,
                                                     samsa::Reporter& reporter, samsa::Patch& patch) const {
    if (!instance.is_number() || samsa::isDecimalMultiple(instance, value_))
        return walk_result::advance;
    std::string message = "Must be a multiple of ";
    ::models::serdes::appendReal(message, value_, false);
    return samsa::report(*this, message, context, location, reporter, patch);
}

template <>
walk_result const_validator<json>::do_validate(const eval_context<json>& context, const json& instance,
                                               const jsonpointer::json_pointer& location, evaluation_results&,
                                               samsa::Reporter& reporter, samsa::Patch& patch) const {
    if (samsa::areEqual(value_, instance))
        return walk_result::advance;
    return samsa::report(*this, "Must be the value of const", context, location, reporter, patch);
}

template <>
walk_result enum_validator<json>::do_validate(const eval_context<json>& context, const json& instance,
                                              const jsonpointer::json_pointer& location, evaluation_results&,
                                              samsa::Reporter& reporter, samsa::Patch& patch) const {
    for (const auto& allowed : value_.array_range())
        if (samsa::areEqual(allowed, instance))
            return walk_result::advance;
    return samsa::report(*this, "Must be one of the values of enum", context, location, reporter, patch);
}

template <>
// NOLINTNEXTLINE(readability-identifier-naming): the name is the library's.
bool unique_items_validator<json>::array_has_unique_items(const json& items) {
    const auto end = items.array_range().end();
    for (auto item = items.array_range().begin(); item != end; ++item)
        if (std::any_of(item + 1, end, [&item](const json& later) { return samsa::areEqual(*item, later); }))
            return false;
    return true;
}

/// The library registers these subschemas under their parent's address, where "$ref" then finds them instead of it.
template <>
// NOLINTNEXTLINE(readability-identifier-naming): the name is the library's.
std::unique_ptr<pattern_properties_validator<json>> keyword_validator_factory<json>::make_pattern_properties_validator(
    const compilation_context<json>& context, const json& patterns, const json& parent, anchor_uri_map_type& anchors) {
    std::vector<std::pair<samsa::Pattern, schema_validator_ptr_type>> subschemas;
    for (const auto& member : patterns.object_range()) {
        const std::array<samsa::Key, 2> keys{"patternProperties", member.key()};
        subschemas.emplace_back(samsa::Pattern(member.key(), 0),
                                factory_->make_cross_draft_schema_validator(context, member.value(), keys, anchors));
    }
    return std::make_unique<pattern_properties_validator<json>>(parent, context.get_base_uri(), std::string(),
                                                                std::move(subschemas));
}

} // namespace jsoncons::jsonschema

namespace models::serdes {
namespace validation {
namespace {

Json toLibraryNumber(const std::string& text) {
    if (const auto whole = integerOf(text))
        return Json(*whole);
    if (const auto whole = unsignedOf(text))
        return Json(*whole);
    constexpr double kLargest = std::numeric_limits<double>::max();
    const bool tiny = text.contains("e-") || text.contains("E-");
    const double outOfRange = tiny ? 0 : text.starts_with('-') ? -kLargest : kLargest;
    const double real = std::clamp(realOf(text).value_or(outOfRange), -kLargest, kLargest);
    if (std::abs(real) < 0x1p63)
        return Json(real);
    // The library takes no double beyond 64 bits for an integer.
    constexpr std::size_t kDigitsMax = 300;
    if (text.size() <= kDigitsMax && text.find_first_of(".eE") == std::string::npos)
        return Json(text, jsoncons::semantic_tag::bigint);
    const auto scaled = scaledOf(shortestText(real));
    return Json((real < 0 ? "-" : "") + scaled.digits + std::string(static_cast<std::size_t>(scaled.exponent), '0'),
                jsoncons::semantic_tag::bigint);
}

Json toLibrary(const JsonValue& value) {
    switch (value.kind) {
    case JsonValue::Kind::Null:
        break;
    case JsonValue::Kind::Bool:
        return Json(value.truth);
    case JsonValue::Kind::Number:
        return toLibraryNumber(value.text);
    case JsonValue::Kind::Text:
        return Json(value.text);
    case JsonValue::Kind::Array: {
        Json array(jsoncons::json_array_arg);
        array.reserve(value.children.size());
        for (const auto& element : value.children)
            array.push_back(toLibrary(element));
        return array;
    }
    case JsonValue::Kind::Object: {
        // The library keeps members in a sorted vector, so any other order of insertion takes quadratic time.
        std::map<std::string_view, const JsonValue*> members;
        for (const auto& member : value.children)
            members[member.name] = &member;
        Json object(jsoncons::json_object_arg);
        object.reserve(members.size());
        for (const auto& [name, member] : members)
            object.try_emplace(name, toLibrary(*member));
        return object;
    }
    }
    return Json::null();
}

std::vector<std::string> stepsOf(const Pointer& pointer) {
    return {pointer.begin(), pointer.end()};
}

void collect(const validation_message& error, std::vector<SchemaViolation>& to);

/// Collects what is wrong with the alternative that comes nearest. False: none of them has the value's type.
bool collectNearest(const validation_message& error, std::vector<SchemaViolation>& to) {
    std::map<std::string, std::vector<SchemaViolation>> alternatives;
    const auto indexAt = stepsOf(error.eval_path()).size();
    for (const auto& detail : error.details())
        collect(detail, alternatives[stepsOf(detail.eval_path()).at(indexAt)]);
    const auto depth = stepsOf(error.instance_location()).size();
    std::erase_if(alternatives, [depth](const auto& alternative) {
        return std::ranges::any_of(alternative.second, [depth](const SchemaViolation& violation) {
            return violation.keyword == "type" && violation.location.size() == depth;
        });
    });
    if (alternatives.empty())
        return false;
    const auto nearest = std::ranges::min_element(alternatives, {}, [](const auto& one) { return one.second.size(); });
    for (auto& violation : nearest->second) {
        violation.ofAlternative = violation.ofAlternative || alternatives.size() > 1;
        to.push_back(std::move(violation));
    }
    return true;
}

void collect(const validation_message& error, std::vector<SchemaViolation>& to) {
    Run::current().spend(1);
    const auto& keyword = error.keyword();
    if (keyword == "allOf") {
        for (const auto& detail : error.details())
            collect(detail, to);
        return;
    }
    // A oneOf also fails when several alternatives match, and then the faults of the others do not matter.
    const bool noneMatches = keyword == "anyOf" || (keyword == "oneOf" && !error.message().contains("indices"));
    if (noneMatches && collectNearest(error, to))
        return;
    to.push_back({.keyword = keyword,
                  .location = stepsOf(error.instance_location()),
                  .rulePath = stepsOf(error.eval_path()),
                  .message = keyword == "required" ? error.message() : error.message().substr(0, kMessageBytesMax)});
}

std::string withoutBaseAddress(std::string text) {
    if (const auto at = text.find(kBaseAddress); at != std::string::npos)
        text.erase(at, kBaseAddress.size());
    return text;
}

/// Exceptions stop here.
template <class Function>
auto guarded(const Function& function) -> std::expected<decltype(function()), ValidatorError> {
    try {
        return function();
    } catch (const ValidatorError& error) {
        return std::unexpected(error);
    } catch (const std::exception& error) {
        return std::unexpected(ValidatorError{ValidatorError::Kind::InvalidSchema,
                                              withoutBaseAddress(error.what()).substr(0, kMessageBytesMax)});
    }
}

} // namespace
} // namespace validation

struct JsonValidator::Compiled {
    jsoncons::jsonschema::json_schema<jsoncons::json> schema;
};

std::expected<JsonValidator, ValidatorError> JsonValidator::compile(const JsonValue& schema, const Resolver& resolver) {
    using namespace validation;
    return guarded([&] {
        Run run(kBaseWork);
        const auto resolve = [&](const jsoncons::uri& uri) -> Json {
            const std::string address = withoutBaseAddress(uri.base().string());
            const auto* found = resolver(address);
            if (found == nullptr)
                throw ValidatorError{ValidatorError::Kind::MissingReference,
                                     address.empty() ? '#' + uri.fragment() : address};
            Json document = toLibrary(*found);
            run.spend(valueCount(document));
            return document;
        };
        // Many schemas of the newer drafts still use "definitions", which needs the compatibility mode.
        const auto options = jsoncons::jsonschema::evaluation_options().compatibility_mode(true);
        JsonValidator validator;
        validator.m_compiled = std::make_shared<Compiled>(Compiled{
            jsoncons::jsonschema::make_json_schema(toLibrary(schema), std::string(kBaseAddress), resolve, options)});
        return validator;
    });
}

std::expected<JsonValidator::Verdict, ValidatorError> JsonValidator::validate(const JsonValue& value,
                                                                              bool skippedPatternsMatch) const {
    using namespace validation;
    return guarded([&] {
        const Json instance = toLibrary(value);
        Run run(kBaseWork + kWorkPerValue * valueCount(instance), skippedPatternsMatch);
        Verdict verdict;
        m_compiled->schema.validate(instance, [&verdict](const validation_message& error) {
            collect(error, verdict.violations);
            return walk_result::advance;
        });
        verdict.skippedPattern = run.skippedPattern;
        return verdict;
    });
}

} // namespace models::serdes
