// The dialect's aggregates: quantiles, variances, standard deviations, and string_agg() with DISTINCT.
#include "models/sql/dialect_functions.h"
#include "models/sql/text.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

namespace models::sql {
namespace {

void refuseAggregate(sqlite3_context* context, const QString& why) {
    sqlite3_result_error(context, why.toUtf8().constData(), -1);
}

/// It is empty for NULL, which an aggregate leaves out, and after a failure.
std::optional<double> aggregatedNumber(sqlite3_context* context, sqlite3_value** arguments) {
    const FunctionCall call{context, {arguments, 1}};
    const auto number = doubleIn(call.at(0));
    if (!number && call.at(0).kind != Value::Kind::Null)
        refuseAggregate(context, Text::tr("'%1' is not a number. try_number(x) gives NULL for it").arg(call.shown(0)));
    return number;
}

/// Welford's sums, which keep their digits when the numbers are large and close together. SQLite fills it with zeros.
struct Spread {
    double count, mean, squares;
};

template <int kSign>
void stepSpread(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    auto* spread = static_cast<Spread*>(sqlite3_aggregate_context(context, sizeof(Spread)));
    const auto number = aggregatedNumber(context, arguments);
    if (spread == nullptr || !number)
        return;
    const double distance = *number - spread->mean;
    spread->count += kSign;
    spread->mean = spread->count > 0 ? spread->mean + kSign * distance / spread->count : 0;
    spread->squares = spread->count > 1 ? spread->squares + kSign * distance * (*number - spread->mean) : 0;
}

template <bool kOfSample, bool kIsRoot>
void answerSpread(sqlite3_context* context) {
    const auto* spread = static_cast<const Spread*>(sqlite3_aggregate_context(context, 0));
    const double divisor = spread == nullptr ? 0 : spread->count - (kOfSample ? 1 : 0);
    if (divisor < 1)
        return;
    const double variance = std::max(spread->squares, 0.0) / divisor;
    sqlite3_result_double(context, kIsRoot ? std::sqrt(variance) : variance);
}

struct Quantile {
    std::vector<double> numbers = {};
    std::size_t sorted = 0; ///< How many of the first numbers are in order.
    double fraction = 0;
    bool hasFractions = false;

    void sort() {
        const auto middle = numbers.begin() + static_cast<std::ptrdiff_t>(sorted);
        std::sort(middle, numbers.end());
        std::inplace_merge(numbers.begin(), middle, numbers.end());
        sorted = numbers.size();
    }
    static Quantile* of(sqlite3_context* context, bool creates) {
        auto** slot = static_cast<Quantile**>(sqlite3_aggregate_context(context, creates ? sizeof(void*) : 0));
        if (slot != nullptr && *slot == nullptr)
            *slot = new Quantile();
        return slot == nullptr ? nullptr : *slot;
    }
};

template <bool kIsDiscrete>
void addToQuantile(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    constexpr double kWholeNumbersEnd = 9'007'199'254'740'992; // From here on, a double lacks some of them.
    Quantile* quantile = Quantile::of(context, true);
    const auto number = aggregatedNumber(context, arguments);
    const auto fraction = doubleIn(valueOf(arguments[1]));
    if (quantile == nullptr || !number)
        return;
    if (!fraction || *fraction < 0 || *fraction > 1)
        return refuseAggregate(context, Text::tr("a percentile is one number from 0 to 1, such as 0.95"));
    const Value value = valueOf(arguments[0]);
    if (kIsDiscrete && value.kind != Value::Kind::Real &&
        (std::abs(*number) >= kWholeNumbersEnd || exactNumber(value.bytes).isLongNumber))
        return refuseAggregate(context, Text::tr("a number has too many digits for an exact percentile. Write "
                                                 "quantile_cont(total, 0.95), which rounds"));
    quantile->fraction = *fraction;
    quantile->hasFractions |= value.kind != Value::Kind::Integer;
    quantile->numbers.push_back(*number);
}

void removeFromQuantile(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    Quantile* quantile = Quantile::of(context, false);
    if (const auto number = doubleIn(valueOf(arguments[0])); quantile != nullptr && number) {
        quantile->sort();
        quantile->numbers.erase(std::ranges::lower_bound(quantile->numbers, *number));
        --quantile->sorted;
    }
}

template <bool kIsDiscrete>
void answerQuantile(sqlite3_context* context) {
    Quantile* quantile = Quantile::of(context, false);
    if (quantile == nullptr || quantile->numbers.empty())
        return;
    quantile->sort();
    const auto at = [quantile](double index) { return quantile->numbers[static_cast<std::size_t>(index)]; };
    const auto count = static_cast<double>(quantile->numbers.size());
    if (kIsDiscrete) {
        constexpr double kRoundingError = 1e-9; // 0.07 * 100 is a little more than 7.
        const double number = at(std::max(std::ceil(quantile->fraction * count - kRoundingError) - 1, 0.0));
        return setResult(context, quantile->hasFractions ? Value::ofReal(number) : Value::of(std::llround(number)));
    }
    const double place = quantile->fraction * (count - 1);
    sqlite3_result_double(context, std::lerp(at(std::floor(place)), at(std::ceil(place)), place - std::floor(place)));
}

template <bool kIsDiscrete>
void finishQuantile(sqlite3_context* context) {
    answerQuantile<kIsDiscrete>(context);
    delete Quantile::of(context, false);
}

struct JoinedSet {
    std::set<std::pair<double, std::string>> values = {}; ///< Numbers sort by value, and before texts.
    std::string separator = {};
    bool isDescending = false;
};

void addToJoinedSet(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
    const FunctionCall call{context, {arguments, 3}};
    const Value value = call.at(0);
    auto** slot = static_cast<JoinedSet**>(sqlite3_aggregate_context(context, sizeof(void*)));
    if (slot == nullptr || value.kind == Value::Kind::Null)
        return;
    if (*slot == nullptr)
        *slot = new JoinedSet{{}, std::string(call.text(1)), call.at(2).integer != 0};
    std::string text;
    appendText(text, value);
    const bool isText = value.kind == Value::Kind::Text;
    (*slot)->values.emplace(isText ? HUGE_VAL : doubleIn(value).value_or(HUGE_VAL), std::move(text));
}

void finishJoinedSet(sqlite3_context* context) {
    auto** slot = static_cast<JoinedSet**>(sqlite3_aggregate_context(context, 0));
    const std::unique_ptr<JoinedSet> set(slot == nullptr ? nullptr : *slot);
    if (!set)
        return;
    std::string text;
    while (!set->values.empty()) {
        const auto next = set->values.extract(set->isDescending ? std::prev(set->values.end()) : set->values.begin());
        text += next.value().second + (set->values.empty() ? "" : set->separator);
    }
    setResult(context, Value::ofText(text));
}

} // namespace

void addStatistics(const Connection& connection) {
    constexpr int kFlags = SQLITE_UTF8 | SQLITE_DETERMINISTIC;
    sqlite3* handle = connection.handle();
    const auto spreads = std::to_array<std::pair<const char*, void (*)(sqlite3_context*)>>({
        {"stddev", answerSpread<true, true>},
        {"stddev_samp", answerSpread<true, true>},
        {"stddev_pop", answerSpread<false, true>},
        {"variance", answerSpread<true, false>},
        {"var_samp", answerSpread<true, false>},
        {"var_pop", answerSpread<false, false>},
    });
    for (const auto& [name, answer] : spreads)
        sqlite3_create_window_function(handle, name, 1, kFlags, nullptr, stepSpread<1>, answer, answer, stepSpread<-1>,
                                       nullptr);
    sqlite3_create_function(handle, "joined_set", 3, kFlags, nullptr, nullptr, addToJoinedSet, finishJoinedSet);
    sqlite3_create_window_function(handle, "quantile_cont", 2, kFlags, nullptr, addToQuantile<false>,
                                   finishQuantile<false>, answerQuantile<false>, removeFromQuantile, nullptr);
    sqlite3_create_window_function(handle, "quantile_disc", 2, kFlags, nullptr, addToQuantile<true>,
                                   finishQuantile<true>, answerQuantile<true>, removeFromQuantile, nullptr);
}

} // namespace models::sql
