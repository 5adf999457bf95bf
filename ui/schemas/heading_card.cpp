#include "models/serdes/decode.h"
#include "ui/schemas/subject_cards.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

namespace ui::schemas {

using namespace Qt::StringLiterals;

namespace {

struct LevelWords {
    const char *name, *meaning;
};

LevelWords wordsOf(const QString& level) {
    static const QHash<QString, LevelWords> all{
        {u"NONE"_s, {QT_TRANSLATE_NOOP("Schemas", "None"), QT_TRANSLATE_NOOP("Schemas", "Any schema is accepted.")}},
        {u"BACKWARD"_s,
         {QT_TRANSLATE_NOOP("Schemas", "Backward"),
          QT_TRANSLATE_NOOP("Schemas",
                            "A new version can read messages written with the previous one. Update consumers first.")}},
        {u"BACKWARD_TRANSITIVE"_s,
         {QT_TRANSLATE_NOOP("Schemas", "Backward transitive"),
          QT_TRANSLATE_NOOP("Schemas",
                            "A new version can read messages written with any earlier one. Update consumers first.")}},
        {u"FORWARD"_s,
         {QT_TRANSLATE_NOOP("Schemas", "Forward"),
          QT_TRANSLATE_NOOP(
              "Schemas", "The previous version can read messages written with the new one. Update producers first.")}},
        {u"FORWARD_TRANSITIVE"_s,
         {QT_TRANSLATE_NOOP("Schemas", "Forward transitive"),
          QT_TRANSLATE_NOOP(
              "Schemas", "All earlier versions can read messages written with the new one. Update producers first.")}},
        {u"FULL"_s,
         {QT_TRANSLATE_NOOP("Schemas", "Full"),
          QT_TRANSLATE_NOOP("Schemas", "The new and previous versions can read each other's messages.")}},
        {u"FULL_TRANSITIVE"_s,
         {QT_TRANSLATE_NOOP("Schemas", "Full transitive"),
          QT_TRANSLATE_NOOP("Schemas", "The new version and all earlier ones can read each other's messages.")}}};
    return all.value(level);
}

/// "Avro record shop.Order. An order, as confirmed at checkout."
QString aboutSchema(const models::registry::ParsedSchema& parsed) {
    QString language = models::registry::typeText(parsed.version.schema.type);
    if (!parsed.tree || parsed.tree->root < 0)
        return language;
    constexpr qsizetype kDescriptionMax = 300;
    const models::serdes::TypeRef root{parsed.tree.get(), parsed.tree->root};
    const QString description = root->description.size() > kDescriptionMax
                                    ? QString(root->description.left(kDescriptionMax) + u'…')
                                    : root->description;
    const QString name = parsed.title.isEmpty() ? models::registry::typeName(root) : parsed.title.left(kDescriptionMax);
    return u"%1 · %2\n%3"_s.arg(language, models::serdes::safeText(name), models::serdes::safeText(description))
        .trimmed();
}

} // namespace

QString levelName(const QString& level) {
    const char* name = wordsOf(level).name;
    return name != nullptr ? QCoreApplication::translate("Schemas", name) : level;
}

QString levelMeaning(const QString& level) {
    const char* meaning = wordsOf(level).meaning;
    return meaning != nullptr ? QCoreApplication::translate("Schemas", meaning) : QString();
}

HeadingCard::HeadingCard(QAction* changeLevel, QWidget* parent)
    : Card(parent) {
    using theme::Face;
    const auto label = [this](Face face, const QString& text = {}) {
        const bool isAside = face == Face::Small || face == Face::Text;
        return new widgets::PlainLabel(text, this, face, isAside ? theme::Ink::Secondary : theme::Ink::Primary);
    };
    auto* row = new QHBoxLayout;
    row->setSpacing(theme::kPad);
    body()->addLayout(row);
    const auto addColumn = [this, row](int stretch) {
        if (row->count() > 0) {
            auto* line = new QFrame(this);
            line->setFrameShape(QFrame::VLine);
            line->setFixedWidth(1);
            row->addWidget(line);
        }
        auto* column = new QVBoxLayout;
        column->setSpacing(2);
        row->addLayout(column, stretch);
        return column;
    };
    m_name = label(Face::Title)->shrinkable();
    m_name->setElide(Qt::ElideMiddle);
    m_about = label(Face::Text);
    m_about->setWordWrap(true);
    auto* naming = addColumn(3);
    naming->addWidget(m_name);
    naming->addWidget(m_about);
    naming->addStretch(1);

    m_version = label(Face::Figure);
    m_id = label(Face::Small);
    auto* latest = addColumn(0);
    latest->addWidget(label(Face::Small, tr("Latest")));
    latest->addWidget(m_version);
    latest->addWidget(m_id);
    latest->addStretch(1);

    m_levelCaption = label(Face::Small);
    m_level = label(Face::Figure);
    m_level->setElide(Qt::ElideNone);
    auto* level = new QHBoxLayout;
    level->setSpacing(theme::kGap);
    level->addWidget(m_level);
    level->addWidget((new widgets::Button(changeLevel, tr("Change…"), theme::ButtonKind::Quiet, this))->small());
    level->addStretch(1);
    auto* compatibility = addColumn(0);
    compatibility->addWidget(m_levelCaption);
    compatibility->addLayout(level);
    compatibility->addStretch(1);
}

void HeadingCard::showSubject(const QString& subject, const models::registry::SubjectDetail& detail,
                              const models::registry::ParsedSchemaPointer& latest, const QString& defaultLevel) {
    const QString unknown = u"–"_s;
    m_name->setText(models::serdes::safeText(subject));
    m_about->setText(latest ? aboutSchema(*latest) : QString());
    m_version->setText(latest ? tr("Version %1").arg(latest->version.version) : unknown);
    const QString id = detail.alive().isEmpty() ? tr("deleted, schema ID %1") : tr("schema ID %1");
    m_id->setText(latest ? id.arg(latest->version.id) : QString());
    const QString level = detail.effectiveLevel(defaultLevel);
    const bool isDefault = !level.isEmpty() && detail.level.isEmpty();
    m_levelCaption->setText(isDefault ? tr("Compatibility (default)") : tr("Compatibility"));
    m_level->setText(level.isEmpty() ? unknown : levelName(level));
    m_level->setToolTip(levelMeaning(level));
    m_level->setAccessibleDescription(levelMeaning(level));
}

} // namespace ui::schemas
