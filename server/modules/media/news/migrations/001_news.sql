create schema news;

create table news.article (
  id uuid primary key,
  organisation_id uuid not null,
  path text collate "C" not null,
  state text not null default 'DRAFT',
  content jsonb not null,
  file_ids uuid[] not null,
  authors jsonb not null default '[]',
  editor_name text not null,
  revision integer not null default 0,
  version integer not null default 1,
  updated_at timestamptz not null
);
create index article_of_organisation on news.article (organisation_id, updated_at desc, id desc);
create index article_scheduled on news.article (id) where state = 'SCHEDULED';
comment on table news.article is 'The working copy of an article. Its id is also that of its case, which exists from the first submission.';
comment on column news.article.state is 'DRAFT, or a copy of the state of the case.';
comment on column news.article.content is 'ArticleContent in contract/media/newsEditing.ts.';
comment on column news.article.file_ids is 'Every file that the draft has ever used, so that old revisions load and a colleague can undo a removal.';
comment on column news.article.authors is 'The accounts that saved a change, as [{memberId, name}]. They cannot review the article.';
comment on column news.article.editor_name is 'Who saved it last.';
comment on column news.article.revision is 'The number of submissions.';

create table news.revision (
  article_id uuid not null references news.article,
  number integer not null check (number > 0),
  content jsonb not null,
  author_name text not null,
  submitted_at timestamptz not null,
  primary key (article_id, number)
);
comment on table news.revision is 'The content of one submission for review. It never changes.';
comment on column news.revision.number is 'Revision n belongs to the nth open or correct step of the case.';
comment on column news.revision.author_name is 'Who submitted it.';

-- A step of the case updates the article, also when the reviewer's scope does not contain it after a move.
create policy of_case on news.article to yigongli_app using (id = nullif(current_setting('app.record', true), '')::uuid);
create policy of_article on news.revision to yigongli_app using (exists (select from news.article a where a.id = article_id));

create table news.channel (
  id uuid primary key,
  organisation_id uuid not null,
  name text not null,
  position integer not null,
  is_hidden boolean not null
);
create index channel_of_organisation on news.channel (organisation_id);
comment on table news.channel is 'A channel that an organisation has added to the built-in ones.';
comment on column news.channel.position is 'Order among the channels of the organisation, from 0.';
comment on column news.channel.is_hidden is 'It has no tab and takes no new articles.';

create function news.distinct_grams(words text) returns text[] language sql immutable strict parallel safe as $$
  select array(select distinct unnest(platform.grams(words)))
$$;
comment on function news.distinct_grams is 'platform.grams without repeats.';

create table news.publication (
  id uuid primary key,
  kind text not null check (kind in ('article', 'disclosure')),
  revision integer not null,
  organisation_id uuid not null,
  audience_path text collate "C" not null,
  channel_id text not null,
  title text not null,
  summary text not null,
  thumbnail_id uuid,
  search_text text not null,
  grams text[] not null generated always as (news.distinct_grams(search_text)) stored,
  content jsonb check ((content is null) = (kind = 'disclosure')),
  published_at timestamptz not null
);
create index publication_newest on news.publication (published_at desc, id desc);
create index publication_search on news.publication using gin (grams);
comment on table news.publication is 'A readable and searchable copy of an article or disclosure. It exists only while the case with this id is published.';
comment on column news.publication.revision is 'The number of submissions of the case; it rises with each correction.';
comment on column news.publication.audience_path is 'Readers need a post at or below this path. Empty: public.';
comment on column news.publication.channel_id is 'A built-in channel, the id of a news.channel, or the category of a disclosure.';
comment on column news.publication.thumbnail_id is 'The file for lists: the cover, or else the first picture.';
comment on column news.publication.search_text is 'Title, summary and plain text.';
comment on column news.publication.grams is 'Stored, because a plan that filters row by row would otherwise compute them for each long text.';
comment on column news.publication.content is 'The content of the published revision.';

create table news.placement (
  item_id uuid not null references news.publication on delete cascade,
  organisation_id uuid not null,
  county text not null check (county ~ '^\d{6}$'),
  channel_id text not null,
  is_pinned boolean not null default false,
  is_lead boolean not null default false,
  primary key (item_id, organisation_id)
);
create index placement_in_county on news.placement (county, channel_id, item_id);
create index placement_of_organisation on news.placement (organisation_id);
create index placement_featured on news.placement (organisation_id) where is_pinned or is_lead;
comment on table news.placement is 'A publication in the channel of an organisation: of its author, and of each superior that accepted it.';
comment on column news.placement.county is 'Of the organisation. Readers see their county, its prefecture and the province.';
comment on column news.placement.channel_id is 'As in news.publication.';
comment on column news.placement.is_pinned is '置顶.';
comment on column news.placement.is_lead is '头条; one for each organisation.';

create table news.submission (
  id uuid primary key,
  article_id uuid not null references news.publication on delete cascade,
  organisation_id uuid not null,
  path text collate "C" not null,
  superior_id uuid not null,
  channel_id text not null,
  state text not null default 'PENDING',
  reason text not null default '',
  submitted_at timestamptz not null default platform.now()
);
create index submission_of_article on news.submission (article_id);
create index submission_sent on news.submission (organisation_id, submitted_at desc);
create index submission_received on news.submission (superior_id, submitted_at desc);
comment on table news.submission is 'An article that is offered for the channel of a superior (报送).';
comment on column news.submission.superior_id is 'The organisation that decides.';
comment on column news.submission.channel_id is 'The channel of the superior.';
comment on column news.submission.reason is 'Why it was declined.';

create table news.favourite (
  account_id uuid not null,
  item_id uuid not null,
  added_at timestamptz not null default platform.now(),
  primary key (account_id, item_id)
);
comment on table news.favourite is 'An item that a reader has chosen to keep (收藏). It outlasts a correction.';

select platform.add_job('news.backfill', '{}'::json, 'news.backfill', 0)
where exists (select from cases.case where procedure in ('article', 'disclosure'));

comment on column news.revision.content is 'The article as it was in this revision.';
comment on column news.publication.summary is 'The short description for lists, shared links and RSS.';
