-- A hash of a later key is a byte longer: it bears the number of its key.
alter table papers.feed drop constraint feed_token_hash_check;
