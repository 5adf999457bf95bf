#include "app/common/empty_values.h"

#include <QStringList>
#include <algorithm>

namespace app::common {
namespace {

struct Allowance {
    const char* commands; ///< Commas separate them. It is null for all commands.
    const char* parameters;
};

constexpr Allowance kAllowances[]{
    // These leave the lock on, and the cluster's own registry in use.
    {nullptr, "unlock,confirm,registry"},
    // These are data.
    {"send,message send,topic send,produce", "key,value,null-marker"},
    {"replay", "replace"},
    // The connection has no such service or route.
    {"connection add,connection edit,connection set-services",
     "registry-url,connect-url,ksql-url,prometheus-url,prometheus-selector"},
    {"connection add", "route"},
    // Samsa chooses a name for what is new, and kubectl's current context applies as it does in kubectl.
    {"backup open,kubernetes connect,provider connect", "name"},
    {"kubernetes connect", "context,namespace"},
};

bool isListed(const char* list, const QString& name) {
    return QString::fromLatin1(list).split(u',').contains(name);
}

} // namespace

bool mayBeEmpty(const QString& command, const QString& parameter) {
    return std::ranges::any_of(kAllowances, [&](const Allowance& each) {
        return (each.commands == nullptr || isListed(each.commands, command)) && isListed(each.parameters, parameter);
    });
}

bool widensMessages(const QString& command, const QString& parameter) {
    // `search` needs a filter, so an empty text or regular expression is how it is asked for all messages.
    return (isListed("consume,search", command) && isListed("where,partition,from,until", parameter)) ||
           (command == u"consume" && isListed("text,regex", parameter));
}

bool isEmptyValue(const QString& value, bool isList) {
    return isList ? std::ranges::all_of(value, [](QChar each) { return each == u',' || each.isSpace(); })
                  : value.isEmpty();
}

} // namespace app::common
