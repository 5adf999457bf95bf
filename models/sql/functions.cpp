#include "models/sql/functions.h"

#include "models/base/moment.h"
#include "models/sql/json_fields.h"
#include "models/sql/text.h"
#include "models/sql/typed_functions.h"

#include <QDateTime>

namespace models::sql {
namespace {

struct FunctionState {
    Findings& findings;
    qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    JsonFields json = {};
};

FunctionState& stateOf(sqlite3_context* context) {
    return *static_cast<FunctionState*>(sqlite3_user_data(context));
}

void setExactResult(sqlite3_context* context, const Value& value) {
    stateOf(context).findings.hasLongNumbers |= value.isLongNumber;
    setResult(context, value);
}

void failWith(sqlite3_context* context, const QString& why) {
    sqlite3_result_error(context, why.toUtf8().constData(), -1);
}

/// The first of these that leads somewhere counts. "a.b" may be one name or two.
using JsonPaths = std::vector<std::vector<PathStep>>;

JsonPaths pathsOf(const Value& selector) {
    if (selector.kind == Value::Kind::Integer) {
        const auto count = static_cast<std::size_t>(selector.integer);
        return {{PathStep{PathStep::Kind::Index, std::to_string(selector.integer),
                          selector.integer < 0 ? 0 - count : count}}};
    }
    const std::string_view text = selector.bytes;
    JsonPaths paths;
    if (!text.starts_with('$'))
        paths.push_back({PathStep{.name = std::string(text)}});
    if (paths.empty() || text.find_first_of(".[") != std::string_view::npos)
        if (auto path = stepsOfSelector(QString::fromUtf8(text)))
            paths.push_back(std::move(*path));
    return paths;
}

/// What SQLite keeps for one `->` or `->>` of a query, as long as its selector stays the same.
struct Selector {
    explicit Selector(const Value& given)
        : paths(pathsOf(given))
        , text(given.kind == Value::Kind::Text ? given.bytes : std::string_view()) {}

    /// Keeps count until a document has the path, so that an empty result can name a path that none has.
    void note(bool isFound, Findings& findings) {
        constexpr std::size_t kPathsNotedMax = 50;
        if (isSeen || text.empty() || (findings.paths.size() >= kPathsNotedMax && !findings.paths.contains(text)))
            return;
        isSeen = isFound;
        auto& sought = findings.paths[text];
        sought.isSeen |= isFound;
        sought.documents = std::max(sought.documents, ++documents);
    }

    JsonPaths paths;
    std::string text;
    std::int64_t documents = 0;
    bool isSeen = false;
};

template <bool kWantsJson>
void arrowOperator(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    constexpr unsigned kJsonSubtype = 'J'; // With it, json_object() and others embed a text as JSON.
    const Value json = valueOf(arguments[0]);
    if (json.kind != Value::Kind::Text || sqlite3_value_type(arguments[1]) == SQLITE_NULL)
        return;
    std::unique_ptr<Selector> parsed;
    auto* selector = static_cast<Selector*>(sqlite3_get_auxdata(context, 1));
    if (selector == nullptr) {
        parsed = std::make_unique<Selector>(valueOf(arguments[1]));
        selector = parsed.get();
    }
    if (selector->paths.empty())
        return failWith(context, Text::tr("%1 is not a path. Write it like $.lines[0].sku")
                                     .arg(QString::fromUtf8(valueOf(arguments[1]).bytes)));
    bool isFound = false;
    for (const auto& path : selector->paths)
        if (const auto reached = stateOf(context).json.at(json.bytes, path, kWantsJson)) {
            setExactResult(context, reached->value);
            if (kWantsJson)
                sqlite3_result_subtype(context, kJsonSubtype);
            isFound = true;
            break;
        }
    selector->note(isFound, stateOf(context).findings);
    if (QString problem = stateOf(context).json.takeProblem(); !problem.isEmpty())
        stateOf(context).findings.closedField = std::move(problem);
    if (parsed)
        sqlite3_set_auxdata(context, 1, parsed.release(), [](void* kept) { delete static_cast<Selector*>(kept); });
}

void momentFunction(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    std::string text;
    appendText(text, valueOf(arguments[0]));
    if (sqlite3_value_type(arguments[0]) == SQLITE_NULL)
        return;
    const auto ms = parseMoment(QString::fromStdString(text), stateOf(context).nowMs);
    if (!ms)
        return failWith(context, QStringLiteral("moment(): ") + ms.error().why);
    sqlite3_result_int64(context, *ms);
}

} // namespace

QString Doubt::note() const {
    switch (kind) {
    case Kind::NoNumber:
        return Text::tr("In some messages, %1 has a value that is not a number. It counts as NULL.")
            .arg(QString::fromStdString(expression));
    case Kind::NoTime:
        return Text::tr("In some messages, %1 has a value that is not a time. It counts as NULL.")
            .arg(QString::fromStdString(expression));
    case Kind::NoTruth:
        return Text::tr("In some messages, %1 is neither true nor false. It counts as NULL.")
            .arg(QString::fromStdString(expression));
    case Kind::Unsampled:
        return Text::tr("The field %1 has mixed types, which the sample did not show. Joins, groups and sorting may "
                        "treat 7 and '7' as different values. CAST gives them one type.")
            .arg(QString::fromStdString(expression));
    case Kind::NullFirst:
        return Text::tr("The rows in which %1 is NULL come first. To put them last, add NULLS LAST.")
            .arg(QString::fromStdString(expression));
    case Kind::Unordered:
        return Text::tr("In some messages, the query compares text with a number. Such a comparison counts as false.");
    case Kind::Rounded:
        break;
    }
    return Text::tr("A calculation has more than 38 digits, so its result is rounded.");
}

QString Doubt::refusal() const {
    switch (kind) {
    case Kind::NoNumber:
        return Text::tr("%1 has a value that is not a number. try_number(x) gives NULL for such a value, "
                        "replace(x, ',', '.') fixes a decimal comma, and moment(x) turns a time into milliseconds")
            .arg(QString::fromStdString(expression));
    case Kind::NoTime:
        return Text::tr("%1 has a value that is not a time such as 2026-11-26 14:00. moment(x) reads other spellings")
            .arg(QString::fromStdString(expression));
    case Kind::NoTruth:
        return Text::tr("%1 is neither true nor false. Compare it with a value")
            .arg(QString::fromStdString(expression));
    case Kind::Unsampled:
    case Kind::NullFirst:
        return note();
    case Kind::Unordered:
        return Text::tr("a compared value is not a number. try_number(x) gives NULL for such a value");
    case Kind::Rounded:
        break;
    }
    return Text::tr("a number has too many digits to be calculated exactly");
}

void addFunctions(const Connection& connection, Findings& findings) {
    constexpr int kFlags = SQLITE_UTF8 | SQLITE_DETERMINISTIC;
    constexpr int kResultSubtype = 0x1000000; // SQLITE_RESULT_SUBTYPE, which SQLite demands from 3.45 on.
    sqlite3* handle = connection.handle();
    auto* state = new FunctionState{findings};
    sqlite3_create_function_v2(handle, "->", 2, kFlags | kResultSubtype, state, arrowOperator<true>, nullptr, nullptr,
                               [](void* owned) { delete static_cast<FunctionState*>(owned); });
    sqlite3_create_function(handle, "->>", 2, kFlags, state, arrowOperator<false>, nullptr, nullptr);
    sqlite3_create_function(handle, "moment", 1, kFlags, state, momentFunction, nullptr, nullptr);
    addTypedFunctions(connection, findings);
}

} // namespace models::sql
