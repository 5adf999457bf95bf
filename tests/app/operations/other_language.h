#pragma once
// A change that the German window made may be undone by a command, so nothing that is stored or compared may depend on
// the language.

#include "models/base/language.h"
#include "models/changes/pipeline.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace tests {

/// While it exists, every text is different and numbers are German.
class OtherLanguage : public QTranslator {
public:
    OtherLanguage() {
        QLocale::setDefault(QLocale(QLocale::German));
        QCoreApplication::installTranslator(this);
    }
    ~OtherLanguage() override {
        QCoreApplication::removeTranslator(this);
        QLocale::setDefault(m_before);
    }
    [[nodiscard]] bool isEmpty() const override { return false; }
    QString translate(const char* /*context*/, const char* source, const char* /*note*/, int /*n*/) const override {
        return models::language::InEnglish::isActive() ? QString() : u'«' + QString::fromUtf8(source) + u'»';
    }

private:
    QLocale m_before;
};

/// Plans `change`, and returns the parts of the plan that programs read.
inline QStringList comparedPartsOf(const models::changes::Pipeline& pipeline,
                                   const models::operations::Change& change) {
    const auto plan = pipeline.plan(change);
    if (!plan)
        return {plan.error().toString()};
    QStringList parts{plan->expectation, plan->subject, plan->command, plan->samsaCommand, plan->typeToConfirm};
    for (const auto& each : {plan->change, plan->undo})
        if (each)
            parts.append(QString::fromUtf8(QJsonDocument(each->toJson()).toJson(QJsonDocument::Compact)));
    for (const auto& assumption : plan->assumptions)
        parts << assumption.key << assumption.value;
    return parts;
}

inline QStringList comparedPartsInAnotherLanguage(const models::changes::Pipeline& pipeline,
                                                  const models::operations::Change& change) {
    const OtherLanguage language;
    return comparedPartsOf(pipeline, change);
}

} // namespace tests
