create index publication_public_cover on news.publication (organisation_id, published_at desc)
  where audience_path = '' and thumbnail_id is not null;
