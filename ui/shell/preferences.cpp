#include "ui/shell/preferences.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "ui/shell/manual_link.h"
#include "ui/shell/window_language.h"
#include "ui/theme/appearance.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QCompleter>
#include <QDir>
#include <QFormLayout>
#include <QTimeZone>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {

/// Each language has its own name, so that users find theirs in a window that they cannot read.
QString nameOfLanguage(const QString& code) {
    if (code == u"en")
        return u"English"_s;
    return canShowLanguage(code) ? QLocale(code).nativeLanguageName()
                                 : QLocale::languageToString(QLocale(code).language());
}

} // namespace

Preferences Preferences::load(const WindowState& state) {
    const auto value = [&state](const QString& key) { return state.value(u"window"_s, key); };
    Preferences preferences{.timeZone = value(u"timeZone"_s).toString(), .language = value(u"language"_s).toString()};
    if (const int percent = value(u"textPercent"_s).toInt(); percent >= 50 && percent <= 200)
        preferences.textPercent = percent;
    if (const QString name = value(u"theme"_s).toString(); theme::choiceFromText(name))
        preferences.theme = name;
    if (!preferences.language.isEmpty() && !installedLanguages().contains(preferences.language))
        preferences.language.clear();
    return preferences;
}

void Preferences::save(WindowState& state) const {
    state.setValue(u"window"_s, u"timeZone"_s, timeZone);
    state.setValue(u"window"_s, u"textPercent"_s, textPercent);
    state.setValue(u"window"_s, u"theme"_s, theme);
    state.setValue(u"window"_s, u"language"_s, language);
}

QStringList installedLanguages() {
    QStringList codes{u"en"_s};
    for (const QString& file : QDir(u":/samsa/translations"_s).entryList({u"samsa_*.qm"_s}))
        codes.append(file.sliced(6).chopped(3));
    codes.removeDuplicates();
    return codes;
}

PreferencesDialog::PreferencesDialog(const Preferences& preferences, QWidget* near)
    : Dialog(tr("Preferences"), {}, near)
    , m_preferences(preferences) {
    auto* form = widgets::formLayout();
    body()->addLayout(form);
    const auto note = [this](const QString& text) {
        return (new widgets::PlainLabel(text, this, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    };
    const auto addRow = [form](const QString& name, QWidget* field) {
        field->setAccessibleName(name);
        form->addRow(new widgets::PlainLabel(name, field->parentWidget(), theme::Face::Text, theme::Ink::Secondary),
                     field);
    };

    auto* example = note({});
    addRow(tr("Time zone"), makeZoneField(example));
    form->addRow(QString(), example);

    auto* size = new QComboBox(this);
    QList<int> percents{90, 100, 110, 125, 150};
    if (!percents.contains(preferences.textPercent))
        percents.append(preferences.textPercent);
    for (const int percent : percents)
        size->addItem(models::format::percent(percent / 100.0), percent);
    size->setCurrentIndex(size->findData(preferences.textPercent));
    connect(size, &QComboBox::currentIndexChanged, this, [this, size] {
        m_preferences.textPercent = size->currentData().toInt();
        emit changed(m_preferences);
    });
    addRow(tr("Text size"), size);

    const QStringList themes{u"system"_s, u"light"_s, u"dark"_s};
    auto* scheme = new widgets::SegmentedChoice({tr("System"), tr("Light"), tr("Dark")}, this);
    scheme->setCurrent(static_cast<int>(themes.indexOf(preferences.theme)));
    connect(scheme, &widgets::SegmentedChoice::chosen, this, [this, themes](int index) {
        m_preferences.theme = themes[index];
        emit changed(m_preferences);
    });
    addRow(tr("Theme"), scheme);

    auto* language = new QComboBox(this);
    language->addItem(tr("System"), QString());
    for (const QString& code : installedLanguages())
        language->addItem(nameOfLanguage(code), code);
    language->setCurrentIndex(std::max(0, language->findData(preferences.language)));
    auto* remark = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    remark->setWordWrap(true);
    const auto explain = [this, remark] {
        const bool hasFont = canShowLanguage(m_preferences.language);
        remark->setText(hasFont ? tr("The language changes when Samsa starts again. German and Chinese were translated "
                                     "by a language model, and no native speaker has reviewed them.")
                                : missingFontText());
        remark->setInk(hasFont ? theme::Ink::Secondary : theme::Ink::Warn);
    };
    explain();
    connect(language, &QComboBox::currentIndexChanged, this, [this, language, explain] {
        m_preferences.language = language->currentData().toString();
        explain();
        emit changed(m_preferences);
    });
    addRow(tr("Language"), language);
    body()->addWidget(remark);
    linkToManual(this, kLanguagesSubject);
    addChoice(tr("Close"), theme::ButtonKind::Primary, [this] { dismiss(); });
}

QWidget* PreferencesDialog::makeZoneField(widgets::PlainLabel* example) {
    auto* zones = new QComboBox(this);
    QStringList names{tr("Local time"), u"UTC"_s};
    for (const QByteArray& id : QTimeZone::availableTimeZoneIds())
        if (id.contains('/') || QString::fromUtf8(id) == m_preferences.timeZone)
            names.append(QString::fromUtf8(id));
    names.removeDuplicates();
    zones->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    zones->setMinimumContentsLength(24);
    zones->addItems(names);
    zones->setEditable(true);
    zones->setInsertPolicy(QComboBox::NoInsert);
    zones->completer()->setCompletionMode(QCompleter::PopupCompletion);
    zones->completer()->setFilterMode(Qt::MatchContains);
    zones->setCurrentIndex(std::max(0, zones->findText(m_preferences.timeZone)));
    const auto take = [this, zones, example] {
        const int index = zones->findText(zones->currentText().trimmed(), Qt::MatchFixedString);
        if (const QString id = index > 0 ? zones->itemText(index) : QString();
            index >= 0 && id != m_preferences.timeZone) {
            m_preferences.timeZone = id;
            emit changed(m_preferences);
        }
        const QString now = models::format::dayAndClock(QDateTime::currentMSecsSinceEpoch(), false);
        example->setText(index < 0 ? tr("Choose a zone from the list, such as UTC or Europe/Berlin.")
                                   : tr("It is %1 there. Commands always use local time.").arg(now));
        example->setInk(index < 0 ? theme::Ink::Warn : theme::Ink::Secondary);
    };
    take();
    connect(zones, &QComboBox::currentTextChanged, this, take);
    return zones;
}

} // namespace ui::shell
