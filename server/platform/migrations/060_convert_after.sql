comment on column platform.blob.convert_after is
  'From when the job may next try to replace copies in an earlier format, or to repair a damaged file. Null if neither is needed.';
