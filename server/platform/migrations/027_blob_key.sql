alter table platform.blob add column key_sealed bytea;
comment on column platform.blob.key_sealed is 'The sealed key of the encrypted copy, files/strangers-encrypted/XX/SHA256. Null if there is no such copy.';
