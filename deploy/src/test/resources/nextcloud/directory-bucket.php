<?php
// Stands in for Nextcloud's S3 client. A bucket is a directory of the installation, and each object is a page of its listing.
namespace OC\Files\ObjectStore;

class S3
{
    private string $directory;

    public function __construct(array $arguments)
    {
        $this->directory = ROOT . "/{$arguments['bucket']}";
    }

    public function getConnection(): self
    {
        return $this;
    }

    public function listObjects(): void
    {
    }

    public function getPaginator(string $operation, array $request): \Generator
    {
        is_dir($this->directory) || throw new \RuntimeException('no answer');
        foreach (glob("$this->directory/{$request['Prefix']}*") as $file) {
            yield ['Contents' => [['Key' => basename($file), 'Size' => filesize($file), 'LastModified' => new \DateTime('@' . filemtime($file))]]];
        }
    }

    public function readObject(string $key): mixed
    {
        return fopen("$this->directory/$key", 'r');
    }

    public function objectExists(string $key): bool
    {
        return is_file("$this->directory/$key");
    }
}
