#include "ui/manual/manual_page.h"

#include "models/base/task.h"
#include "ui/manual/contents_list.h"
#include "ui/manual/page_view.h"
#include "ui/manual/places.h"
#include "ui/shell/manual_link.h"
#include "ui/shell/pieces.h"
#include "ui/shell/window_language.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/state_view.h"

#include <QDesktopServices>

namespace ui::manual {

using namespace Qt::StringLiterals;
using models::manual::Block;
using models::manual::Manual;

namespace {

constexpr int kListWidth = 232;

QStringList chapterTitles(const models::manual::Page& page) {
    QStringList titles;
    for (const auto& section : page.sections)
        if (section.level == 2)
            titles.append(section.heading);
    return titles;
}

/// The first page is made from the others, and is English like them.
QList<Block> contentsBlocks(const Manual& manual) {
    QList<Block> blocks{{.kind = Block::Kind::Heading, .text = {{u"The manual of Samsa"_s}}, .level = 1}};
    QString group;
    for (const auto& page : manual.pages) {
        if (page.group.isEmpty())
            continue;
        if (std::exchange(group, page.group) != page.group)
            blocks.append({.kind = Block::Kind::Heading, .text = {{group}}, .level = 2});
        blocks.append({.kind = Block::Kind::Paragraph,
                       .text = {{.text = page.title, .isStrong = true, .link = page.name + u".md"_s},
                                {QChar(QChar::LineSeparator) + chapterTitles(page).join(u" · "_s)}}});
    }
    return blocks;
}

/// A long page shows the chapter that has the anchor, or else its introduction with links to the chapters.
QList<Block> blocksToShow(const models::manual::Page& page, const QString& anchor) {
    if (!page.isLong)
        return page.blocks;
    if (const auto* chapter = page.chapterOf(anchor)) {
        const Block back{.kind = Block::Kind::Note, .text = {{.text = page.title, .link = page.name + u".md"_s}}};
        return QList<Block>{back} + page.blocksOf(*chapter);
    }
    QList<Block> blocks = page.blocks;
    if (page.sections.size() > 1)
        blocks.resize(page.sections[1].firstBlock);
    for (const auto& section : page.sections)
        if (section.level == 2)
            blocks.append({.kind = Block::Kind::Item,
                           .text = {{.text = section.heading, .link = u'#' + section.anchor}},
                           .level = 1,
                           .marker = u"-"_s});
    return blocks;
}

QWidget* iconButton(QAction* action, const QString& icon, QWidget* parent) {
    const auto content = [action = QPointer(action), icon](const theme::Theme& t, bool hovered) {
        const QColor enabled = hovered ? t.ink : t.ink2;
        return shell::PieceLine{
            {shell::Piece::icon(icon, action && action->isEnabled() ? enabled : t.line2, 16)}, 0, 7};
    };
    auto* button = new shell::FlatButton(action, content, parent);
    button->setMinimumHeight(theme::kControlHeight);
    return button;
}

} // namespace

ManualPage::ManualPage(shell::PageContext& context, QWidget* parent)
    : Page(context, parent)
    , m_place(placeOf({})) {
    makeActions();
    auto* content = new QWidget(this);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins({});
    column->setSpacing(theme::kCardGap);
    column->addLayout(makeToolRow(content));
    m_listCard = new widgets::Card(content);
    m_listCard->setFixedWidth(theme::scaled(this, kListWidth));
    m_list = new ContentsList(m_listCard);
    m_listCard->fill(m_list);
    auto* textCard = new widgets::Card(content);
    m_view = new PageView(textCard);
    textCard->fill(m_view);
    auto* cards = widgets::cardRow();
    cards->addWidget(m_listCard);
    cards->addWidget(textCard, 1);
    column->addLayout(cards, 1);
    m_stack = new widgets::StateStack(content, this);
    widgets::pageLayout(this)->addWidget(m_stack);

    connect(m_list, &ContentsList::chosen, this, &ManualPage::choose);
    connect(m_view, &PageView::anchorClicked, this, &ManualPage::follow);
    connect(m_view, &PageView::copyWanted, this, &ManualPage::copyExample);
    connect(m_view, &PageView::moved, this, &ManualPage::markInList);
    connect(m_search, &widgets::SearchField::searched, this, &ManualPage::fillList);
    connect(m_search, &widgets::SearchField::textEdited, this, [this] { m_listCard->show(); });
    connect(m_search, &widgets::SearchField::leftDown, this, [this] {
        m_listCard->show();
        fillList();
        if (!m_search->text().trimmed().isEmpty() && m_list->count() > 1)
            m_list->setCurrentRow(1); // The first row counts the hits.
        m_list->setFocus(Qt::TabFocusReason);
    });
    models::task::run(this, &models::manual::readInstalledManual,
                      [this](models::Result<Manual> manual) { takeManual(std::move(manual)); });
}

void ManualPage::makeActions() {
    const auto add = [this](const QString& id, const QString& text, const QKeySequence& key,
                            const std::function<void()>& run) {
        return context().actions().add({.id = id, .text = text, .key = key, .context = shell::kManualPage, .run = run},
                                       this);
    };
    add(u"manual.search"_s, tr("Search the manual"), Qt::CTRL | Qt::Key_F, [this] {
        m_search->setFocus(Qt::ShortcutFocusReason);
        m_search->selectAll();
    });
    add(u"manual.copy"_s, tr("Copy the first example in view"), Qt::CTRL | Qt::SHIFT | Qt::Key_C,
        [this] { copyExample(m_view->exampleInView()); });
    m_toggleList = add(u"manual.contents"_s, tr("Show or hide the contents"), Qt::CTRL | Qt::Key_B,
                       [this] { m_listCard->setVisible(m_listCard->isHidden()); });
}

QLayout* ManualPage::makeToolRow(QWidget* parent) {
    auto* row = new QHBoxLayout;
    row->setSpacing(2);
    row->addWidget(iconButton(m_toggleList, u"sidebar"_s, parent));
    for (const QString& way : {u"back"_s, u"forward"_s})
        if (auto* step = context().actions().find(u"go."_s + way))
            row->addWidget(iconButton(step, way, parent));
    m_search = new widgets::SearchField(tr("Search the manual"), parent);
    row->addSpacing(theme::kGap);
    row->addWidget(m_search, 1);
    return row;
}

void ManualPage::takeManual(models::Result<Manual> manual) {
    if (!manual) {
        m_stack->state()->asCard();
        m_stack->state()->showFailed(tr("The manual cannot be shown"), manual.error().why,
                                     tr("Install Samsa again to get it back."));
        m_stack->showState();
        return;
    }
    m_manual = std::move(*manual);
    showPlace();
    emit headerChanged();
}

void ManualPage::open(const shell::Location& place) {
    m_place = place;
    m_search->setText(place.view.value(kSearchKey));
    showPlace();
}

void ManualPage::showPlace() {
    if (!m_manual)
        return;
    const auto* page = m_manual->page(m_place.name);
    const QString anchor = m_place.view.value(kSectionKey);
    if (page == nullptr && !m_place.name.isEmpty())
        context().notify({tr("The manual has no page named %1.").arg(m_place.name), theme::Tone::Info});
    m_view->present({.folder = m_manual->folder,
                     .blocks = page != nullptr ? blocksToShow(*page, anchor) : contentsBlocks(*m_manual),
                     .anchor = anchor,
                     .words = m_place.view.value(kSearchKey),
                     .position = m_place.view.value(kPositionKey, u"-1"_s).toInt()});
    fillList();
}

void ManualPage::fillList() {
    if (!m_manual)
        return;
    if (const QString words = m_search->text().trimmed(); words.isEmpty())
        m_list->showContents(*m_manual, m_place.name);
    else
        m_list->showHits(models::manual::search(*m_manual, words, models::manual::Scope::AllText));
    markInList();
}

void ManualPage::markInList() {
    if (!m_manual || (m_list->hasFocus() && m_list->currentRow() >= 0)) // The user is moving through the list.
        return;
    const auto* page = m_manual->page(m_place.name);
    QString anchor = m_place.view.value(kSectionKey);
    if (page != nullptr && m_search->text().trimmed().isEmpty()) {
        const auto* chapter = page->chapterOf(page->isLong ? anchor : m_view->anchorInView());
        anchor = chapter != nullptr ? chapter->anchor : QString();
    }
    m_list->mark({m_place.name, anchor});
}

void ManualPage::choose(const models::manual::Target& target) {
    shell::Location place = placeOf(target);
    if (const QString words = m_search->text().trimmed(); !words.isEmpty())
        place.view.insert(kSearchKey, words);
    context().go(place);
}

void ManualPage::follow(const QUrl& url) {
    if (const auto target = models::manual::targetOf(url.toString(), m_place.name);
        !models::manual::isWebLink(url.toString()) && target)
        context().go(placeOf(*target));
    else if (!QDesktopServices::openUrl(url))
        context().notify({tr("No browser could be opened for %1.").arg(url.toString()), theme::Tone::Warn});
}

void ManualPage::copyExample(const QString& example) {
    if (example.isEmpty())
        context().notify({tr("No example is in view."), theme::Tone::Info});
    else
        context().copy(example, tr("the example"));
}

shell::PageHeader ManualPage::header() const {
    shell::PageHeader header{.title = tr("Manual")};
    if (auto* keys = context().actions().find(u"help.keys"_s))
        header.actions = header.quiet = {keys};
    return header;
}

shell::Location ManualPage::location() const {
    shell::Location place = m_place;
    if (m_view->position() >= 0)
        place.view.insert(kPositionKey, QString::number(m_view->position()));
    return place;
}

shell::Location ManualPage::link() const {
    return placeOf({m_place.name, m_view->anchorInView()});
}

shell::Pill ManualPage::banner() const {
    if (shell::windowLanguageCode() == u"en")
        return {};
    return {tr("The manual is available in English only."), theme::Tone::Info};
}

QWidget* ManualPage::firstFocus() {
    return m_view;
}

QString ManualPage::tabTitle() const {
    const auto* page = m_manual ? m_manual->page(m_place.name) : nullptr;
    return page != nullptr ? page->title : QString();
}

} // namespace ui::manual
