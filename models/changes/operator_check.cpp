#include "models/changes/operator_check.h"

#include "models/operations/shell_text.h"

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;

/// The key of an assumption without a statement, whose value says how many of the plan's warnings are the operator's.
constexpr QLatin1String kOperatorWarningsKey("operator-warnings");
/// No line of the YAML can equal the delimiter: each has a colon, a dash, a number sign or an indentation.
constexpr QLatin1String kDocumentStart(" <<'EOF'");
constexpr QLatin1String kDocumentEnd("EOF");

} // namespace

void addAdvice(operations::Plan& plan, const OperatorAdvice& advice) {
    plan.consequences += advice.notes;
    if (advice.warnings.isEmpty())
        return;
    plan.warnings = advice.warnings + plan.warnings;
    plan.assumptions.append({kOperatorWarningsKey, QString::number(advice.warnings.size()), {}, {}});
    if (!advice.command.isEmpty())
        plan.command = advice.command;
}

QStringList operatorWarnings(const operations::Plan& plan) {
    for (const auto& assumption : plan.assumptions)
        if (assumption.key == kOperatorWarningsKey)
            return plan.warnings.mid(0, assumption.value.toInt());
    return {};
}

QString kubectlCommand(const QStringList& arguments, const QString& yaml) {
    const QString line = operations::shellLine(QStringList{u"kubectl"_s} + arguments);
    return yaml.isEmpty() ? line : line + kDocumentStart + u'\n' + yaml + kDocumentEnd;
}

bool isKubectlCommand(const QString& command) {
    return command.startsWith(u"kubectl ");
}

QString resourcesIn(const QString& command) {
    QString file;
    bool isInside = false;
    for (const auto line : QStringView(command).split(u'\n')) {
        if (isInside && line != kDocumentEnd) {
            file += line;
            file += u'\n';
            continue;
        }
        isInside = line.endsWith(kDocumentStart);
        if (isInside && !file.isEmpty())
            file += u"---\n";
    }
    return file;
}

} // namespace models::changes
