#include "models/sql/formula.h"

#include "models/sql/dialect.h"
#include "models/sql/functions.h"
#include "models/sql/text.h"
#include "models/sql/typing.h"

#include <QLocale>
#include <QRegularExpression>
#include <algorithm>
#include <cmath>

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;
using serdes::JsonValue;
using Of = JsonValue::Kind;

constexpr int kRealDigits = std::numeric_limits<double>::digits10;
constexpr double kExactWholeMax = 0x1p53;

/// The fractions among an expression's inputs, which tell a result's digits from the error of binary arithmetic.
struct Fractions {
    bool hasLongOnes = false;
    int decimals = 0;
    double largest = 0;

    void add(const JsonValue& value) {
        for (const auto& child : value.children)
            add(child);
        const Value number = value.kind == Of::Number ? exactNumber(value.text) : Value();
        if (number.kind != Value::Kind::Real)
            return;
        if (value.text.size() > kRealDigits + 1 || value.text.find_first_of("eE") != std::string::npos) {
            hasLongOnes = true;
            return;
        }
        decimals = std::max(decimals, static_cast<int>(value.text.size() - value.text.find('.')) - 1);
        largest = std::max(largest, std::abs(number.real));
    }

    /// 19.99 * 100 gives 1999 instead of 1998.9999999999998, and 100.10 - 100 gives 0.1.
    [[nodiscard]] std::string digitsOf(double result) const {
        constexpr double kError = 4 * std::numeric_limits<double>::epsilon();
        const double rounded = QByteArray::number(result, 'f', decimals).toDouble() + 0.0; // The sum is never -0.
        if (std::abs(result - rounded) <= kError * std::max(largest, std::abs(result)))
            return QByteArray::number(rounded, 'f', QLocale::FloatingPointShortest).toStdString();
        return QByteArray::number(result, 'g', hasLongOnes ? QLocale::FloatingPointShortest : kRealDigits)
            .toStdString();
    }
};

void bindJson(const Statement& statement, int parameter, const JsonValue& json, bool& hasLongNumbers) {
    std::string text;
    Value value;
    if (json.isGroup()) {
        serdes::appendJson(text, json);
        value = Value::ofText(text);
    } else if (json.kind == Of::Number) {
        value = exactNumber(json.text);
    } else if (json.kind != Of::Null) {
        value = json.kind == Of::Text ? Value::ofText(json.text) : Value::of(json.truth ? 1 : 0);
    }
    hasLongNumbers = hasLongNumbers || value.isLongNumber;
    bindValue(statement, parameter, value);
}

} // namespace

struct Formula::Private {
    std::atomic<bool> isStopped = false;
    Findings findings;
    Fractions fractions;
    bool isCopy = false; ///< The expression is only a name, whose value keeps its JSON type.
    Result<JsonValue> result = {};
    QList<Input> inputs;
    Connection connection;
    Statement statement;

    [[nodiscard]] Result<JsonValue> toJson(sqlite3_value* made) const {
        const Value value = valueOf(made);
        const auto refuse = [](const QString& why) { return fail(ErrorCode::Invalid, {}, why); };
        if (value.kind == Value::Kind::Null)
            return JsonValue();
        if (value.kind == Value::Kind::Blob || !serdes::isUtf8(value.bytes))
            return refuse(Text::tr("the result is bytes. Turn it into text with hex()"));
        if (value.kind == Value::Kind::Real && (findings.hasLongNumbers || std::abs(value.real) > kExactWholeMax))
            return refuse(Text::tr("a number has too many digits to be calculated exactly"));
        if (value.kind == Value::Kind::Real)
            return JsonValue::number(fractions.digitsOf(value.real));
        std::string text;
        appendText(text, value);
        if (JsonValue json;
            sqlite3_value_subtype(made) == 'J' && serdes::readJson(QByteArray::fromStdString(text), &json))
            return json;
        const bool isNumber =
            value.kind != Value::Kind::Text || (findings.hasLongNumbers && exactDecimal(text).isLongNumber);
        return isNumber ? JsonValue::number(text) : JsonValue::string(text);
    }

    /// The fields form a table named value, so that value.amount works as it does in conditions.
    [[nodiscard]] QString queryOf(const QString& expression) const {
        QStringList parts{u"0 AS samsa_part"_s};
        QStringList fields{u"0 AS samsa_field"_s};
        for (qsizetype i = 0; i < inputs.size(); ++i)
            (inputs[i].isField ? fields : parts) << u":samsa_%1 AS "_s.arg(i) + quotedName(inputs[i].name);
        return u"SELECT samsa_result((%1\n)) FROM (SELECT %2), (SELECT %3) AS value"_s.arg(expression, parts.join(u','),
                                                                                           fields.join(u','));
    }

    /// SQLite names the columns that it lacks one by one.
    Result<void> prepare(const QString& written) {
        qsizetype position = -1;
        const QLatin1String select("SELECT (");
        const Translation translation = TRY(translate(select + written + u"\n) AS result"_s, position));
        addDialectFunctions(connection, translation);
        const QString plain = translation.sql.sliced(select.size() - 1).section(u"AS result"_s, 0, -2).trimmed();
        const TypedQuery typed = typedExpression(plain);
        if (typed.error && !typed.isMalformed)
            return std::unexpected(*typed.error);
        const QString expression = typed.error ? plain : typed.sql;
        static const QRegularExpression lacks(u"\\Ano such column: (?|\"(.*)\" - should.*|(.*))\\z"_s);
        static const QStringList parts = u"partition offset timestamp key value headers"_s.split(u' ');
        auto prepared = connection.prepare(queryOf(expression));
        for (; !prepared; prepared = connection.prepare(queryOf(expression))) {
            const QString lacking = lacks.match(prepared.error().why).captured(1);
            if (const QString why = prepared.error().why; lacking.isEmpty()) {
                const QString hint = dialectHint(why, plain);
                return fail(ErrorCode::Invalid, {}, hint.isEmpty() ? why : why + u". "_s + hint);
            }
            const QString name = lacking.startsWith(u"value.") ? lacking.sliced(u"value."_s.size()) : lacking;
            const Input input{name, name != lacking || !parts.contains(name, Qt::CaseInsensitive)};
            if (std::ranges::any_of(inputs, [&input](const Input& known) {
                    return known.name == input.name && known.isField == input.isField;
                }))
                return fail(ErrorCode::Invalid, {},
                            Text::tr("write %1 with a path, such as value->>'$.customer.id' or headers->>'source'")
                                .arg(lacking));
            inputs.append(input);
            isCopy = inputs.size() == 1 && (written == lacking || written == quotedName(lacking));
        }
        statement = std::move(*prepared);
        if (typed.error || sqlite3_bind_parameter_count(statement.get()) != inputs.size() ||
            !QString::fromUtf8(sqlite3_sql(statement.get())).endsWith(u") AS value"))
            return fail(ErrorCode::Invalid, {}, Text::tr("give one expression without parameters"));
        return {};
    }
};

Formula::Formula(std::unique_ptr<Private> state)
    : m_private(std::move(state)) {}
Formula::~Formula() = default;
const QList<Formula::Input>& Formula::inputs() const {
    return m_private->inputs;
}

Result<std::shared_ptr<Formula>> Formula::compile(const QString& expression) {
    constexpr int kBytesMax = 64 << 20;
    if (expression.trimmed().isEmpty())
        return fail(ErrorCode::Invalid, {}, Text::tr("give an SQL expression, such as amount * 100"));
    auto state = std::make_unique<Private>();
    state->connection = TRY(Connection::open(state->isStopped));
    sqlite3* handle = state->connection.handle();
    addFunctions(state->connection, state->findings);
    const auto keep = [](sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
        auto* owner = static_cast<Private*>(sqlite3_user_data(context));
        owner->result = owner->toJson(*arguments);
    };
    sqlite3_create_function(handle, "samsa_result", 1, SQLITE_UTF8 | SQLITE_SUBTYPE, state.get(), keep, nullptr,
                            nullptr);
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg): a name in double quotes is then never a text.
    sqlite3_db_config(handle, SQLITE_DBCONFIG_DQS_DML, 0, nullptr);
    sqlite3_limit(handle, SQLITE_LIMIT_LENGTH, kBytesMax);
    state->connection.allowOnlyQueries(true);
    TRY(state->prepare(expression.trimmed()));
    return std::shared_ptr<Formula>(new Formula(std::move(state)));
}

Result<JsonValue> Formula::evaluate(const std::vector<JsonValue>& values) {
    constexpr int kStepsMax = 20'000'000;
    auto& state = *m_private;
    if (state.isCopy)
        return values.front();
    state.findings = {};
    state.fractions = {};
    for (const auto& value : values)
        state.fractions.add(value);
    state.result = JsonValue();
    for (std::size_t i = 0; i < values.size(); ++i)
        bindJson(state.statement,
                 sqlite3_bind_parameter_index(state.statement.get(), (":samsa_" + std::to_string(i)).c_str()),
                 values[i], state.findings.hasLongNumbers);
    // SQLite counts the steps of all runs of a statement together, unless the counter is reset.
    sqlite3_stmt_status(state.statement.get(), SQLITE_STMTSTATUS_VM_STEP, 1);
    sqlite3_progress_handler(state.connection.handle(), kStepsMax, [](void* /*unused*/) { return 1; }, nullptr);
    const auto stepped = state.connection.step(state.statement);
    sqlite3_reset(state.statement.get());
    if (!stepped && stepped.error().code == ErrorCode::Cancelled)
        return fail(ErrorCode::Invalid, {}, Text::tr("the expression takes too long"));
    if (!state.findings.closedField.isEmpty())
        return fail(ErrorCode::Invalid, {},
                    Text::tr("a wrapped field could not be opened (%1)").arg(state.findings.closedField));
    if (stepped && !state.findings.doubts.empty())
        return fail(ErrorCode::Invalid, {}, state.findings.doubts.begin()->refusal());
    return stepped ? std::move(state.result) : std::unexpected(stepped.error());
}

} // namespace models::sql
